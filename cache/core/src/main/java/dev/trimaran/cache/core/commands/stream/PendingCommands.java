package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.keyspace.Access;
import java.util.List;

/** Implements {@code XACK} and {@code XPENDING}. */
final class PendingCommands {

  private static final Word IDLE = Word.of("IDLE");

  private PendingCommands() {}

  static void acknowledge(Call call) {
    StreamValue stream = Streams.find(call, 1, Access.READ);
    ConsumerGroup group = stream == null ? null : stream.group(Name.of(call.arguments(), 2));
    long acknowledged = 0;
    if (group != null) {
      for (StreamId id : IdArguments.ids(call, 3)) {
        acknowledged += group.acknowledge(id) ? 1 : 0;
      }
    }
    if (acknowledged > 0) {
      call.dirty(acknowledged);
      Streams.touch(call, 1);
    }
    call.reply().integer(acknowledged);
  }

  static void pending(Call call) {
    if (call.count() == 3) {
      summary(GroupAtKey.require(call).group(), call.reply());
      return;
    }
    if (call.count() < 6 || call.count() > 9) {
      throw CommandErrors.SYNTAX;
    }
    boolean hasIdle = call.arguments().is(3, IDLE);
    long idleMs = hasIdle ? call.integer(4) : 0;
    int at = hasIdle ? 5 : 3;
    if (at + 2 >= call.count()) {
      throw CommandErrors.SYNTAX;
    }
    long max = call.integer(at + 2);
    StreamId start = IdArguments.start(call, at);
    StreamId end = IdArguments.end(call, at + 1);
    ConsumerGroup group = GroupAtKey.require(call).group();
    boolean hasConsumer = at + 3 < call.count();
    GroupConsumer owner = hasConsumer ? group.consumer(Name.of(call.arguments(), at + 3)) : null;
    int mark = call.reply().length();
    int[] count = {0};
    if (max > 0 && (owner != null || !hasConsumer)) {
      group.walk(
          owner,
          start,
          entry -> {
            boolean inRange = !entry.id().isAfter(end);
            if (inRange && entry.isIdleFor(idleMs, call.now())) {
              details(entry, call);
              count[0]++;
            }
            return inRange && count[0] < max;
          });
    }
    call.reply().arrayFrom(mark, count[0]);
  }

  private static void details(PendingEntry entry, Call call) {
    Reply reply = call.reply();

    reply.array(4);
    Streams.reply(reply, entry.id());
    reply.bulk(entry.consumer().name().bytes());
    reply.integer(entry.idleMs(call.now()));
    reply.integer(entry.deliveries());
  }

  private static void summary(ConsumerGroup group, Reply reply) {
    reply.array(4);
    reply.integer(group.pendingCount());
    PendingEntry first = group.pendingFrom(StreamId.MIN);
    if (first == null) {
      reply.nil();
      reply.nil();
      reply.nilArray();
      return;
    }
    Streams.reply(reply, first.id());
    Streams.reply(reply, group.lastPendingId());
    List<GroupConsumer> withPending =
        group.consumers().stream().filter(each -> each.pending().size() > 0).toList();
    reply.array(withPending.size());
    for (GroupConsumer consumer : withPending) {
      reply.array(2);
      reply.bulk(consumer.name().bytes());
      reply.bulkInteger(consumer.pending().size());
    }
  }
}
