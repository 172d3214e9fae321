package dev.trimaran.events.core.codec;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.events.core.model.AppendCondition;
import dev.trimaran.events.core.model.CommandVersion;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ImportedEvent;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamNames;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the commands in the log. Every command starts with a header, which is
 * followed by the body of an append, a tombstone or an import ({@link ImportBytes}).
 *
 * <p>In the following layout, a number in parentheses is a size in bytes. Other integers are
 * varints. Strings, byte arrays and lists are prefixed with their length.
 *
 * <pre>
 * header     {@link CommandVersion} (1) | kind (1) | creation time (8)
 * append     list of writes | condition
 * write      stream name | expected revision | list of events
 * event      flags (1) | id (16) | type | list of tags, if any | data | metadata
 * condition  0 if there is no condition, otherwise 1 | position + 1 | list of query items
 * query item list of types | list of tags
 * tombstone  stream name | expected revision | event id (16)
 * </pre>
 */
public final class CommandCodec {

  static final int APPEND = 1;
  static final int TOMBSTONE = 2;
  static final int IMPORT = 3;

  /** The type of the event that marks a stream as permanently deleted (tombstoned). */
  public static final String TOMBSTONE_TYPE = "$streamDeleted";

  static final int TOMBSTONE_DATA_BYTES = 2;

  /** The size above which a command is measured first, so that it is allocated only once. */
  private static final int LARGE_BYTES = 64 << 10;

  private static final int ANY = 0;
  private static final int NO_STREAM = 1;
  private static final int STREAM_EXISTS = 2;
  static final int EXACTLY = 3;
  private static final int SOFT_DELETED = 4;
  private static final int TOMBSTONED = 5;

  private CommandCodec() {}

  /** Encodes a command in the latest format version for its kind. */
  public static byte[] encode(EventCommand command) {
    return encode(
        command,
        command instanceof EventCommand.Import
            ? CommandVersion.IMPORT
            : CommandVersion.LATEST_FOR_APPENDS);
  }

  /**
   * Encodes a command in the given format version.
   *
   * @param version a {@link CommandVersion} constant
   */
  public static byte[] encode(EventCommand command, int version) {
    return encode(command, version, _ -> false);
  }

  /**
   * Encodes a command, omitting the data and metadata of selected events. The result equals that of
   * {@link ScavengedCommand}.
   *
   * @param scavenged tests whether to omit an event's payload, given the event's index in the
   *     command
   */
  public static byte[] encode(EventCommand command, int version, Predicate<Integer> scavenged) {
    int size = size(command);
    if (size > LARGE_BYTES) {
      return ExactEncoder.encode(out -> encode(out, command, version, scavenged));
    }
    var out = new Encoder(size);
    encode(out, command, version, scavenged);
    return out.copy();
  }

  private static void encode(
      Encoder out, EventCommand command, int version, Predicate<Integer> scavenged) {
    out.u8(version);
    switch (command) {
      case EventCommand.Append append -> append(out, append, scavenged);
      case EventCommand.Import imported ->
          ImportBytes.encode(out.u8(IMPORT).i64(imported.created()), imported.events(), scavenged);
      case EventCommand.Tombstone tombstone -> {
        out.u8(TOMBSTONE).i64(tombstone.created()).string(tombstone.stream());
        expected(out, tombstone.expected());
        out.i64(tombstone.id().high()).i64(tombstone.id().low());
      }
    }
  }

  /** Estimates the encoded size of a command in bytes. */
  private static int size(EventCommand command) {
    long size = 64;
    if (command instanceof EventCommand.Append append) {
      for (StreamAppend write : append.writes()) {
        size += 32 + 3L * write.stream().length();
        for (ProposedEvent event : write.events()) {
          size += size(event);
        }
      }
      if (append.condition() != null) {
        for (EventQuery.Item item : append.condition().none().items()) {
          size += size(item.types()) + size(item.tags());
        }
      }
    } else if (command instanceof EventCommand.Import imported) {
      for (ImportedEvent item : imported.events()) {
        size += 32 + 3L * item.stream().length() + size(item.event());
      }
    }
    return (int) Math.min(size, Integer.MAX_VALUE / 2);
  }

  private static long size(ProposedEvent event) {
    return 48
        + 3L * event.type().length()
        + size(event.tags())
        + event.data().length
        + event.metadata().length;
  }

  private static long size(List<String> texts) {
    long size = 0;
    for (String text : texts) {
      size += 3 + text.length();
    }
    return size;
  }

  private static void append(
      Encoder out, EventCommand.Append append, Predicate<Integer> scavenged) {
    out.u8(APPEND).i64(append.created()).varint(append.writes().size());
    int number = 0;
    for (StreamAppend write : append.writes()) {
      out.string(write.stream());
      expected(out, write.expected());
      out.varint(write.events().size());
      for (ProposedEvent event : write.events()) {
        event(out, write.stream(), event, scavenged.test(number++));
      }
    }
    AppendCondition condition = append.condition();
    if (condition == null) {
      out.varint(0);
      return;
    }
    out.varint(1).varint(condition.after() + 1).varint(condition.none().items().size());
    for (EventQuery.Item item : condition.none().items()) {
      texts(out, item.types());
      texts(out, item.tags());
    }
  }

  static void event(Encoder out, String stream, ProposedEvent event, boolean scavenged) {
    EventBytes.encode(out, scavenged ? withoutPayload(stream, event) : event, scavenged);
  }

  /**
   * Removes an event's data and metadata. An event in a metadata stream keeps its {@code
   * $maxCount}, {@code $maxAge} and {@code $tb} values, because the results of later commands
   * depend on them.
   */
  private static ProposedEvent withoutPayload(String stream, ProposedEvent event) {
    byte[] data =
        StreamNames.isMetadata(stream) ? MetadataJson.limits(event.data()) : EventBytes.EMPTY;
    return new ProposedEvent(
        event.id(), event.type(), event.contentType(), data, EventBytes.EMPTY, event.tags());
  }

  private static void texts(Encoder out, List<String> texts) {
    out.varint(texts.size());
    texts.forEach(out::string);
  }

  static void expected(Encoder out, ExpectedRevision expected) {
    switch (expected) {
      case ExpectedRevision.Any _ -> out.varint(ANY);
      case ExpectedRevision.NoStream _ -> out.varint(NO_STREAM);
      case ExpectedRevision.StreamExists _ -> out.varint(STREAM_EXISTS);
      case ExpectedRevision.SoftDeleted _ -> out.varint(SOFT_DELETED);
      case ExpectedRevision.Tombstoned _ -> out.varint(TOMBSTONED);
      case ExpectedRevision.Exactly(long revision) -> out.varint(EXACTLY).varint(revision);
    }
  }

  /** Decodes a whole command, including the data and metadata of its events. */
  public static EventCommand decode(ByteBuffer command) throws DecodeException {
    return decode(command, _ -> true);
  }

  /**
   * Decodes only the parts that {@code EventState} needs to evaluate a command. Payloads are
   * skipped, except in metadata streams.
   */
  public static EventCommand decodeToDecide(ByteBuffer command) throws DecodeException {
    return decode(command, StreamNames::isMetadata);
  }

  private static EventCommand decode(ByteBuffer command, Predicate<String> payload)
      throws DecodeException {
    var in = new Decoder(command);
    int kind = kind(in.u8(), in.u8());
    long created = in.i64();
    EventCommand decoded =
        switch (kind) {
          case APPEND -> append(in, created, payload);
          case IMPORT -> ImportBytes.decode(in, created, payload);
          default -> tombstone(in, created);
        };
    in.end();
    return decoded;
  }

  /** Returns the {@link CommandVersion} of an encoded command. */
  public static int version(ByteBuffer command) {
    return command.get(command.position());
  }

  /** Checks that a command's version and kind are supported, and returns the kind. */
  static int kind(int version, int kind) throws DecodeException {
    boolean known =
        kind == APPEND || kind == TOMBSTONE || (kind == IMPORT && version >= CommandVersion.IMPORT);
    if (version < CommandVersion.FIRST || version > CommandVersion.LATEST || !known) {
      throw new DecodeException(
          "the command has version "
              + version
              + " and kind "
              + kind
              + ", but this release reads versions up to "
              + CommandVersion.LATEST
              + ". A newer release wrote it; start this node with that release. The files are not"
              + " corrupt");
    }
    return kind;
  }

  private static EventCommand append(Decoder in, long created, Predicate<String> payload)
      throws DecodeException {
    int count = in.count(3);
    List<StreamAppend> writes = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      String stream = in.string();
      ExpectedRevision expected = expected(in);
      boolean needsPayload = payload.test(stream);
      int events = in.count(EventBytes.MIN_BYTES);
      List<ProposedEvent> decoded = new ArrayList<>(events);
      for (int n = 0; n < events; n++) {
        decoded.add(EventBytes.decode(in, n == 0 ? "" : decoded.getLast().type(), needsPayload));
      }
      writes.add(new StreamAppend(stream, expected, decoded));
    }
    return new EventCommand.Append(created, writes, condition(in));
  }

  private static @Nullable AppendCondition condition(Decoder in) throws DecodeException {
    if (in.varint() == 0) {
      return null;
    }
    long after = in.varint() - 1;
    int count = in.count(2);
    List<EventQuery.Item> items = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      items.add(new EventQuery.Item(texts(in), texts(in)));
    }
    return new AppendCondition(new EventQuery(items), after);
  }

  private static List<String> texts(Decoder in) throws DecodeException {
    int count = in.count(1);
    List<String> texts = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      texts.add(in.string());
    }
    return texts;
  }

  private static EventCommand tombstone(Decoder in, long created) throws DecodeException {
    String stream = in.string();
    ExpectedRevision expected = expected(in);
    return new EventCommand.Tombstone(created, stream, expected, new EventId(in.i64(), in.i64()));
  }

  static ExpectedRevision expected(Decoder in) throws DecodeException {
    long kind = in.varint();
    if (kind < ANY || kind > TOMBSTONED) {
      throw new DecodeException("unknown kind of expected revision: " + kind, 0);
    }
    return switch ((int) kind) {
      case ANY -> ExpectedRevision.ANY;
      case NO_STREAM -> ExpectedRevision.NO_STREAM;
      case STREAM_EXISTS -> ExpectedRevision.STREAM_EXISTS;
      case SOFT_DELETED -> ExpectedRevision.SOFT_DELETED;
      case TOMBSTONED -> ExpectedRevision.TOMBSTONED;
      default -> exactly(in.varint());
    };
  }

  private static ExpectedRevision exactly(long revision) throws DecodeException {
    if (revision < 0) {
      throw new DecodeException("invalid expected revision: " + revision, 0);
    }
    return ExpectedRevision.exactly(revision);
  }

  /** Returns the event that is recorded when a stream is tombstoned. */
  public static ProposedEvent tombstoneEvent(EventId id) {
    return new ProposedEvent(
        id, TOMBSTONE_TYPE, ContentType.JSON, new byte[] {'{', '}'}, new byte[0], List.of());
  }
}
