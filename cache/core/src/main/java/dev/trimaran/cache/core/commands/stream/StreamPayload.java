package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.cache.core.model.LittleEndian;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.store.rdb.BadPayloadException;
import dev.trimaran.cache.core.store.rdb.RdbInput;
import dev.trimaran.cache.core.store.rdb.RdbOutput;
import dev.trimaran.cache.core.store.rdb.RdbType;
import java.util.function.Consumer;

/**
 * Serializes streams in the format of Redis's snapshots and {@code DUMP}. In the layout below,
 * "..." marks a list, and a label such as "7.0:" marks the fields that were added in that Redis
 * version.
 *
 * <pre>
 *   stream    chunks: (id, listpack) ... | length | last id
 *             | 7.0: first id, highest deleted id, entries added | groups ... | 8.6: producers
 *   group     name | last id | 7.0: entries read | pending: (id, time, deliveries) ...
 *             | consumers: (name, time seen, 7.2: time active, ids ...) ... | 8.8: released ids ...
 *   producers duration | maximum | (name, (key, id) ...) ... | keys added | duplicates
 * </pre>
 *
 * <p>Each list is preceded by its length. The IDs of chunks and of pending entries are stored as 16
 * big-endian bytes. Any other ID is stored as two variable-length integers.
 */
public final class StreamPayload {

  private static final int ID_BYTES = 16;

  /** Redis 8.8 reports this name as the consumer of an entry that was released with XNACK. */
  private static final Name NO_CONSUMER = new Name(new byte[0]);

  private StreamPayload() {}

  /** Writes a stream in the format of Redis 7.0, starting with its type byte. */
  public static void write(StreamValue stream, RdbOutput out) {
    StreamEntries entries = stream.entries();
    out.type(RdbType.STREAM_WITH_COUNTS).length(entries.chunks().size());
    for (StreamChunk chunk : entries.chunks()) {
      writeFixed(chunk.base(), out.length(ID_BYTES));
      out.reserve(chunk.listpackBytes());
      writeString(chunk.listpack(), out);
    }
    out.longLength(entries.length());
    writeId(stream.lastId(), out);
    writeId(entries.firstId(), out);
    writeId(stream.maxDeletedId(), out);
    out.longLength(stream.entriesAdded()).length(stream.groups().size());
    stream.groups().forEach(group -> writeGroup(group, out));
  }

  private static void writeGroup(ConsumerGroup group, RdbOutput out) {
    writeString(group.name().bytes(), out);
    writeId(group.lastId(), out);
    out.longLength(group.entriesRead()).length(group.pendingCount());
    group.walk(
        null,
        StreamId.MIN,
        entry -> {
          writeFixed(entry.id(), out);
          out.time(entry.deliveredMs()).longLength(entry.deliveries());
          return true;
        });
    out.length(group.consumers().size());
    for (GroupConsumer consumer : group.consumers()) {
      writeString(consumer.name().bytes(), out);
      IdTable ids = consumer.pending();
      out.time(consumer.seenMs()).length(ids.size());
      ids.walk(
          StreamId.MIN,
          (rows, at) -> {
            writeFixed(IdTable.id(rows, at), out);
            return true;
          });
    }
  }

  private static void writeString(byte[] bytes, RdbOutput out) {
    out.string(bytes, 0, bytes.length);
  }

  private static void writeId(StreamId id, RdbOutput out) {
    out.longLength(id.ms()).longLength(id.sequence());
  }

  private static void writeFixed(StreamId id, RdbOutput out) {
    out.bigEndian(id.ms()).bigEndian(id.sequence());
  }

  /**
   * Reads a stream written by Redis 5 to 8.8. The type byte must already have been read.
   *
   * @throws BadPayloadException if the payload is malformed or inconsistent
   */
  public static StreamValue read(int type, RdbInput in) {
    return read(type, in, _ -> {});
  }

  /** Reads a stream, and first passes it to {@code onCreated}, which can then watch its size. */
  public static StreamValue read(int type, RdbInput in, Consumer<StreamValue> onCreated) {
    StreamValue stream = new StreamValue();
    onCreated.accept(stream);
    StreamEntries entries = stream.entries();
    for (int chunks = in.length(); chunks > 0; chunks--) {
      StreamChunk chunk = StreamChunk.of(base(in.string()), in.string());
      check(entries.canAppend(chunk), "stream chunks out of order");
      entries.add(chunk);
    }
    check(in.longLength() == entries.length(), "wrong stream length");
    StreamId lastId = readId(in);
    check(!entries.lastEntryId().isAfter(lastId), "last ID below the last entry");
    if (type == RdbType.STREAM) {
      stream.setMetadata(lastId, StreamId.MIN, entries.length());
    } else {
      readId(in); // Skip the first ID, which is derived from the entries.
      stream.setMetadata(lastId, readId(in), in.longLength());
    }
    for (int groups = in.length(); groups > 0; groups--) {
      Name name = new Name(in.string());
      check(stream.group(name) == null, "duplicate consumer group");
      StreamId id = readId(in);
      ConsumerGroup group = stream.addGroup(name);
      group.moveTo(id, type == RdbType.STREAM ? stream.addedUpTo(id) : in.longLength());
      readConsumers(group, readPending(in), type, in);
    }
    if (type >= RdbType.STREAM_WITH_PRODUCERS) {
      skipProducers(in);
    }
    return stream;
  }

  /** Skips the deduplication state of {@code XADD ... IDMP}, an option that is unsupported. */
  private static void skipProducers(RdbInput in) {
    in.longLength();
    in.longLength();
    for (int producers = in.length(); producers > 0; producers--) {
      in.string();
      for (int keys = in.length(); keys > 0; keys--) {
        in.string();
        readId(in);
      }
    }
    in.longLength();
    in.longLength();
  }

  /**
   * Reads a group's pending entries: the ID, delivery time and delivery count of each. The consumer
   * to which each entry belongs is stored later in the payload.
   */
  private static IdTable readPending(RdbInput in) {
    IdTable pending = new IdTable(2, new Footprint());
    int count = in.length();
    for (int i = 0; i < count; i++) {
      StreamId id = readFixed(in);
      long deliveredMs = in.time();
      long deliveries = in.longLength();
      pending.put(id, deliveredMs, deliveries < 0 ? Long.MAX_VALUE : deliveries);
    }
    check(pending.size() == count, "duplicate pending entry");
    return pending;
  }

  private static void readConsumers(ConsumerGroup group, IdTable unowned, int type, RdbInput in) {
    for (int consumers = in.length(); consumers > 0; consumers--) {
      Name name = new Name(in.string());
      check(group.consumer(name) == null, "duplicate consumer");
      GroupConsumer consumer = group.addConsumer(name, in.time());
      consumer.markActive(type >= RdbType.STREAM_WITH_ACTIVE_TIMES ? in.time() : consumer.seenMs());
      assign(group, consumer, in.length(), unowned, in);
    }
    int released = type >= RdbType.STREAM_WITH_RELEASED ? in.length() : 0;
    if (released > 0) {
      GroupConsumer existing = group.consumer(NO_CONSUMER);
      assign(
          group,
          existing == null ? group.addConsumer(NO_CONSUMER, 0) : existing,
          released,
          unowned,
          in);
    }
    check(unowned.size() == 0, "a pending entry without a consumer");
  }

  /** Reads the IDs of pending entries, and assigns the entries to a consumer. */
  private static void assign(
      ConsumerGroup group, GroupConsumer consumer, int count, IdTable unowned, RdbInput in) {
    for (int i = 0; i < count; i++) {
      StreamId id = readFixed(in);
      long[] row = unowned.get(id);
      if (row == null) {
        throw new BadPayloadException("a consumer has an entry that is not pending in its group");
      }
      unowned.remove(id);
      group.assign(
          new PendingEntry(id, consumer, row[IdTable.ID_LONGS], row[IdTable.ID_LONGS + 1]));
    }
  }

  private static StreamId base(byte[] bytes) {
    check(bytes.length == ID_BYTES, "invalid stream chunk ID");
    return new StreamId(
        Long.reverseBytes(LittleEndian.getLong(bytes, 0)),
        Long.reverseBytes(LittleEndian.getLong(bytes, Long.BYTES)));
  }

  private static StreamId readId(RdbInput in) {
    return new StreamId(in.longLength(), in.longLength());
  }

  private static StreamId readFixed(RdbInput in) {
    return new StreamId(in.bigEndian(), in.bigEndian());
  }

  static void check(boolean condition, String description) {
    if (!condition) {
      throw new BadPayloadException(description);
    }
  }
}
