package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One {@code XREAD} or {@code XREADGROUP} request. While the request is blocked, this object is
 * kept instead of parsing the request again. The reason is the special ID {@code $}, which must
 * keep referring to the ID that was last in the stream when the request arrived.
 */
final class StreamRead {

  /**
   * The value that represents the special ID {@code >} of {@code XREADGROUP}. That ID selects the
   * entries that the group has not delivered yet.
   */
  private static final StreamId NEW_ENTRIES = StreamId.MAX;

  /** The maximum number of entries returned after blocking, unless the request gives a count. */
  private static final long COUNT_AFTER_WAIT = 1000;

  private static final CommandException NEW_WITHOUT_GROUP =
      new CommandException(
          "ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group>"
              + " <consumer> option.");

  /** Not the shared instance, which would leave the request blocked. */
  private static final CommandException STREAM_REPLACED =
      new CommandException(CommandErrors.WRONG_TYPE.text());

  private static final String IN_GROUP_READ = " in XREADGROUP with GROUP option";
  private static final CommandException GROUP_GONE =
      new CommandException(
          "NOGROUP the consumer group this client was blocked on no longer exists");

  private final StreamJournal journal;
  private final ReadOptions options;

  /** For each stream, the ID after which to read. */
  private final StreamId[] ids;

  private final List<GroupUpdate> updates = new ArrayList<>();

  private StreamRead(StreamJournal journal, ReadOptions options) {
    this.journal = journal;
    this.options = options;
    ids = new StreamId[options.streams()];
  }

  static void run(Call call, StreamJournal journal, boolean inGroup) {
    StreamRead read = new StreamRead(journal, ReadOptions.read(call, inGroup));
    for (int i = 0; i < read.ids.length; i++) {
      read.ids[i] = read.id(call, i);
    }
    read.firstAttempt(call);
  }

  /** Validates a stream's key and group, and parses its ID argument. */
  private StreamId id(Call call, int index) {
    int key = options.key(index);
    int id = options.id(index);
    if (options.inGroup()) {
      GroupAtKey.require(call, key, options.groupAt(), IN_GROUP_READ);
      rejectInGroup(call, id, '$');
      rejectInGroup(call, id, '+');
      return IdArguments.isSymbol(call, id, '>') ? NEW_ENTRIES : IdArguments.id(call, id);
    }
    StreamValue stream = Streams.find(call, key, Access.READ);
    if (IdArguments.isSymbol(call, id, '>')) {
      throw NEW_WITHOUT_GROUP;
    }
    if (IdArguments.isSymbol(call, id, '$')) {
      return stream == null ? StreamId.MIN : stream.lastId();
    }
    if (IdArguments.isSymbol(call, id, '+')) {
      return stream == null || stream.entries().length() == 0
          ? StreamId.MIN
          : stream.entries().lastEntryId().previous();
    }
    return IdArguments.id(call, id);
  }

  private static void rejectInGroup(Call call, int id, char symbol) {
    if (IdArguments.isSymbol(call, id, symbol)) {
      throw new CommandException(
          "ERR The "
              + symbol
              + " ID is meaningless in the context of XREADGROUP: you want to read the"
              + " history of this consumer by specifying a proper ID, or use the > ID to get new"
              + " messages. The "
              + symbol
              + " ID would just return an empty result set.");
    }
  }

  /**
   * Makes the first attempt to read. Replies with all streams that have matching entries. If no
   * stream has any, blocks or replies with null.
   */
  private void firstAttempt(Call call) {
    int mark = call.reply().length();
    long max = options.count() == 0 ? Long.MAX_VALUE : options.count();
    checkDeliveries(call, 0, ids.length, max);
    int served = 0;
    for (int i = 0; i < ids.length; i++) {
      StreamValue stream = Streams.find(call, options.key(i), Access.PEEK);
      if (stream != null && serve(call, i, stream, max)) {
        served++;
      }
    }
    if (served > 0) {
      end(call, mark, served);
    } else if (options.deadlineMs() != ReadOptions.NO_WAIT && call.mayBlock()) {
      block(call);
    } else {
      call.reply().nilArray();
    }
    publishEvents();
  }

  /** Checks that a group's deliveries from a range of the request's streams fit in memory. */
  private void checkDeliveries(Call call, int first, int end, long max) {
    if (!options.inGroup()) {
      return;
    }
    DeliveryCost cost = new DeliveryCost(call);
    Set<ConsumerGroup> advanced = new HashSet<>();
    for (int i = first; i < end; i++) {
      StreamValue stream = Streams.require(call, options.key(i), Access.PEEK);
      ConsumerGroup group = group(call, stream);
      cost.beginStream(options.key(i), options.groupAt());
      GroupConsumer consumer = group.consumer(Name.of(call.arguments(), options.groupAt() + 1));
      if (ids[i].equals(NEW_ENTRIES)) {
        advanced.add(group);
      } else if (consumer != null) {
        long[] count = {0};
        group.walk(
            consumer,
            ids[i].next(),
            pending -> {
              cost.addClaim(stream.entries().find(pending.id()), pending.deliveries(), false);
              count[0]++;
              return count[0] < max;
            });
      }
      // A request that names a stream twice can redeliver the entries that it has just delivered.
      StreamCursor entries = advanced.contains(group) ? stream.after(group.lastId()) : null;
      for (long count = 0; entries != null && count < max && entries.next(); count++) {
        cost.addReply(entries.entry());
        if (!options.noAck()) {
          cost.addDelivery(1);
        }
      }
      cost.checkReply();
    }
  }

  private void block(Call call) {
    call.block(options.deadlineMs(), timedOut -> timedOut.reply().nilArray(), this::retry);
  }

  /**
   * Retries a blocked read after a key has changed. As in Redis, the reply contains only one
   * stream. If several streams have new entries, this method chooses the one whose last
   * modification is the oldest.
   */
  private void retry(Call call) {
    int chosen = -1;
    StreamValue stream = null;
    long oldest = Long.MAX_VALUE;
    for (int i = 0; i < ids.length; i++) {
      long handle = call.find(options.key(i), Access.PEEK);
      if (handle == Keyspace.ABSENT || call.keys().type(handle) != ValueType.STREAM) {
        if (options.inGroup()) {
          throw handle == Keyspace.ABSENT
              ? GroupAtKey.missing(call, options.key(i), options.groupAt(), IN_GROUP_READ)
              : STREAM_REPLACED;
        }
        continue;
      }
      StreamValue each = (StreamValue) call.keys().collection(handle);
      StreamCursor entries = each.after(options.inGroup() ? group(call, each).lastId() : ids[i]);
      if (entries != null && entries.next() && call.keys().version(handle) < oldest) {
        chosen = i;
        stream = each;
        oldest = call.keys().version(handle);
      }
    }
    if (stream == null) {
      block(call);
      return;
    }
    int mark = call.reply().length();
    long max = options.count() == 0 ? COUNT_AFTER_WAIT : options.count();
    checkDeliveries(call, chosen, chosen + 1, max);
    serve(call, chosen, stream, max);
    end(call, mark, 1);
    publishEvents();
  }

  private void publishEvents() {
    updates.forEach(GroupUpdate::publishEvents);
    updates.clear();
  }

  private ConsumerGroup group(Call call, StreamValue stream) {
    ConsumerGroup group = stream.group(Name.of(call.arguments(), options.groupAt()));
    if (group == null) {
      throw GROUP_GONE;
    }
    return group;
  }

  private void end(Call call, int mark, int streams) {
    if (call.reply().resp3()) {
      call.reply().mapFrom(mark, streams);
    } else {
      call.reply().arrayFrom(mark, streams);
    }
  }

  /** Writes a stream's key and entries. Returns false if the stream has nothing to return. */
  private boolean serve(Call call, int index, StreamValue stream, long max) {
    ConsumerGroup group = options.inGroup() ? group(call, stream) : null;
    if (group == null) {
      StreamCursor entries = stream.after(ids[index]);
      if (entries == null || !entries.next()) {
        return false;
      }
      replyKey(call, index);
      replyEntries(call.reply(), entries, max, _ -> {});
      return true;
    }
    GroupAtKey found = new GroupAtKey(options.key(index), stream, group);
    if (!ids[index].equals(NEW_ENTRIES)) {
      replyKey(call, index);
      redeliverPending(call, found, ids[index].next(), max);
      return true;
    }
    // Creating the GroupUpdate records the consumer's read attempt, even if there is no entry to
    // deliver.
    GroupUpdate update = update(call, found);
    StreamCursor entries = stream.after(group.lastId());
    if (entries == null || !entries.next()) {
      update.finish();
      return false;
    }
    replyKey(call, index);
    replyEntries(
        call.reply(),
        entries,
        max,
        id -> {
          stream.advance(group, id);
          if (!options.noAck()) {
            update.deliver(id, call.now(), 1);
            update.consumer().markActive(call.now());
          }
        });
    update.finish();
    return true;
  }

  private void replyKey(Call call, int index) {
    if (!call.reply().resp3()) {
      call.reply().array(2);
    }
    call.reply().bulk(call.arguments().copy(options.key(index)));
  }

  /** Writes the cursor's current entry and the entries after it. */
  private static void replyEntries(
      Reply reply, StreamCursor entries, long max, Consumer<StreamId> onWritten) {
    int mark = reply.length();
    int count = 0;
    do {
      Streams.reply(reply, entries.entry());
      onWritten.accept(entries.entry().id());
    } while (++count < max && entries.next());
    reply.arrayFrom(mark, count);
  }

  /** Redelivers the consumer's pending entries. A deleted entry is returned without fields. */
  private void redeliverPending(Call call, GroupAtKey found, StreamId from, long max) {
    GroupUpdate update = update(call, found);
    List<PendingEntry> pending = found.group().pending(update.consumer(), from, max);
    Reply reply = call.reply();
    reply.array(pending.size());
    for (PendingEntry each : pending) {
      ChunkReader entry = found.stream().entries().find(each.id());
      if (entry == null) {
        reply.array(2);
        Streams.reply(reply, each.id());
        reply.nilArray();
      } else {
        Streams.reply(reply, entry);
        update.deliver(each.id(), call.now(), each.oneMoreDelivery());
      }
    }
    update.finish();
  }

  private GroupUpdate update(Call call, GroupAtKey found) {
    Name consumer = Name.of(call.arguments(), options.groupAt() + 1);
    GroupUpdate update = new GroupUpdate(call, journal, found, consumer);
    updates.add(update);
    return update;
  }
}
