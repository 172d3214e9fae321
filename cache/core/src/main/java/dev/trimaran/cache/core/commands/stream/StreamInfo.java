package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.keyspace.Access;
import org.jspecify.annotations.Nullable;

/** The subcommands of {@code XINFO}. */
final class StreamInfo {

  private static final int KEY_ARG = 2;
  private static final Word FULL = Word.of("FULL");
  private static final Word COUNT = Word.of("COUNT");

  /**
   * The maximum length of each list in the reply to {@code XINFO STREAM FULL}, unless the request
   * has a {@code COUNT} option.
   */
  private static final long DEFAULT_COUNT = 10;

  private final Call call;
  private final Reply reply;
  private final StreamValue stream;

  /** Looks up the stream, and throws the error reply if it does not exist. */
  StreamInfo(Call call) {
    this.call = call;
    reply = call.reply();
    stream = Streams.require(call, KEY_ARG, Access.READ);
  }

  void consumers() {
    ConsumerGroup group = stream.group(Name.of(call.arguments(), 3));
    if (group == null) {
      throw Streams.noSuchGroup(call, KEY_ARG, 3);
    }
    reply.array(group.consumers().size());
    for (GroupConsumer consumer : group.consumers()) {
      reply.map(4);
      name(consumer.name());
      field("pending", consumer.pending().size());
      field("idle", Math.max(0, call.now() - consumer.seenMs()));
      long activeMs = consumer.activeMs();
      field("inactive", activeMs == GroupConsumer.NEVER ? -1 : Math.max(0, call.now() - activeMs));
    }
  }

  void groups() {
    reply.array(stream.groups().size());
    for (ConsumerGroup group : stream.groups()) {
      reply.map(6);
      name(group.name());
      field("consumers", group.consumers().size());
      field("pending", group.pendingCount());
      position(group);
    }
  }

  void stream() {
    if (call.count() > 3) {
      full(fullCount());
      return;
    }
    reply.map(10);
    counts();
    field("groups", stream.groups().size());
    edge("first-entry", false);
    edge("last-entry", true);
  }

  private long fullCount() {
    boolean hasCount = call.count() == 6 && call.arguments().is(4, COUNT);
    if (!call.arguments().is(3, FULL) || (call.count() != 4 && !hasCount)) {
      throw Streams.badSubcommand(call, "XINFO");
    }
    long count = hasCount ? call.integer(5) : DEFAULT_COUNT;
    return count < 0 ? DEFAULT_COUNT : count == 0 ? Long.MAX_VALUE : count;
  }

  /**
   * Writes the stream's length, IDs and counters. Redis stores a stream in a radix tree and reports
   * the size of that tree. This implementation has no such tree, so the {@code radix-tree} fields
   * report one node for each chunk of entries, plus a root node.
   */
  private void counts() {
    StreamEntries entries = stream.entries();
    field("length", entries.length());
    field("radix-tree-keys", entries.chunks().size());
    field("radix-tree-nodes", entries.chunks().size() + 1L);
    field("last-generated-id", stream.lastId());
    field("max-deleted-entry-id", stream.maxDeletedId());
    field("entries-added", stream.entriesAdded());
    field("recorded-first-entry-id", entries.firstId());
  }

  private void edge(String name, boolean last) {
    reply.bulk(name);
    StreamCursor cursor = stream.entries().range(StreamId.MIN, StreamId.MAX, last);
    if (cursor.next()) {
      Streams.reply(reply, cursor.entry());
    } else {
      reply.nil();
    }
  }

  private void full(long max) {
    reply.map(9);
    counts();
    reply.bulk("entries");
    Streams.reply(reply, stream.entries().range(StreamId.MIN, StreamId.MAX, false), max);
    reply.bulk("groups");
    reply.array(stream.groups().size());
    for (ConsumerGroup group : stream.groups()) {
      reply.map(7);
      name(group.name());
      position(group);
      field("pel-count", group.pendingCount());
      pending(group, null, max);
      reply.bulk("consumers");
      reply.array(group.consumers().size());
      for (GroupConsumer consumer : group.consumers()) {
        reply.map(5);
        name(consumer.name());
        field("seen-time", consumer.seenMs());
        field("active-time", consumer.activeMs());
        field("pel-count", consumer.pending().size());
        pending(group, consumer, max);
      }
    }
  }

  private void pending(ConsumerGroup group, @Nullable GroupConsumer owner, long max) {
    boolean withConsumers = owner == null;
    reply.bulk("pending");
    int mark = reply.length();
    int[] count = {0};
    group.walk(
        owner,
        StreamId.MIN,
        entry -> {
          reply.array(withConsumers ? 4 : 3);
          Streams.reply(reply, entry.id());
          if (withConsumers) {
            reply.bulk(entry.consumer().name().bytes());
          }
          reply.integer(entry.deliveredMs());
          reply.integer(entry.deliveries());
          count[0]++;
          return count[0] < max;
        });
    reply.arrayFrom(mark, count[0]);
  }

  private void position(ConsumerGroup group) {
    field("last-delivered-id", group.lastId());
    long read = group.entriesRead();
    fieldOrNil("entries-read", read == ConsumerGroup.UNKNOWN ? null : read);
    fieldOrNil("lag", stream.lag(group));
  }

  private void name(Name name) {
    reply.bulk("name");
    reply.bulk(name.bytes());
  }

  private void field(String name, long value) {
    reply.bulk(name);
    reply.integer(value);
  }

  private void field(String name, StreamId id) {
    reply.bulk(name);
    Streams.reply(reply, id);
  }

  private void fieldOrNil(String name, @Nullable Long value) {
    reply.bulk(name);
    if (value == null) {
      reply.nil();
    } else {
      reply.integer(value);
    }
  }
}
