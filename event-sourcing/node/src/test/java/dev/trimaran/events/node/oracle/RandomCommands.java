package dev.trimaran.events.node.oracle;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.events.core.model.AppendCondition;
import dev.trimaran.events.core.model.ContentType;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ImportedEvent;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.ScavengePoint;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamMetadata;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Generates commands of every kind. No two have the same creation time, and times may go back. */
final class RandomCommands {

  private final Randomness random;
  private final ModelState model;
  private final Promises promises;
  private final long nowMillis;
  private final int streams;
  private final Set<Long> times = new HashSet<>();
  private final List<EventCommand.Append> appends = new ArrayList<>();
  private long ids;

  RandomCommands(Randomness random, Model model, long nowMillis) {
    this.random = random;
    this.model = model.state;
    this.promises = model.promises;
    this.nowMillis = nowMillis;
    this.streams = 20 + random.nextInt(100);
  }

  /** Returns a creation time that no other command has. */
  long time() {
    long created = nowMillis - random.nextInt(100_000);
    while (!times.add(created)) {
      created++;
    }
    return created;
  }

  EventCommand next() {
    long created = time();
    return switch (random.nextInt(32)) {
      case 0 ->
          new EventCommand.Tombstone(
              created, "s-" + (5 + random.nextInt(streams)), ExpectedRevision.ANY, id());
      case 1 ->
          append(
              created,
              ScavengePoint.STREAM,
              event(
                  random.nextInt(5) == 0 ? ScavengePoint.STOP : ScavengePoint.BEGIN,
                  "{}",
                  List.of()));
      case 2, 3, 4, 5, 6 -> remember(created, List.of(metadataWrite(stream())));
      case 11 -> append(created, "$$" + stream(), metadata("\"$tb\":" + Long.MAX_VALUE));
      case 12 -> metadataWithEvents(created);
      case 7, 8 -> new EventCommand.Import(created, some(1, 3, this::imported));
      case 9, 10 -> retry(created);
      default -> append(created);
    };
  }

  private EventCommand metadataWithEvents(long created) {
    StreamAppend events = write();
    List<StreamAppend> writes = List.of(events, metadataWrite(events.stream()));
    return remember(created, random.nextInt(2) == 0 ? writes : writes.reversed());
  }

  private EventCommand remember(long created, List<StreamAppend> writes) {
    appends.add(new EventCommand.Append(created, writes, null));
    return appends.getLast();
  }

  /** The expected revision may be outdated, or may become true before the write is applied. */
  private StreamAppend metadataWrite(String stream) {
    long revision = Math.min(model.state("$$" + stream).revision(), 1 << 20) + random.nextInt(2);
    ExpectedRevision exact =
        revision < 0 ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(revision);
    return new StreamAppend(
        "$$" + stream, random.nextInt(4) == 0 ? exact : ExpectedRevision.ANY, List.of(metadata()));
  }

  private EventCommand retry(long created) {
    if (appends.isEmpty()) {
      return append(created);
    }
    var earlier = appends.reversed().get(random.nextInt(Math.min(40, appends.size())));
    return new EventCommand.Append(created, earlier.writes(), earlier.condition());
  }

  private EventCommand append(long created) {
    long after = Math.max(-1, model.nextPosition() + 2 - random.nextInt(1 << random.nextInt(12)));
    AppendCondition condition = random.nextInt(3) == 0 ? new AppendCondition(query(), after) : null;
    appends.add(new EventCommand.Append(created, some(1, 3, this::write), condition));
    return appends.getLast();
  }

  private static EventCommand append(long created, String stream, ProposedEvent event) {
    return new EventCommand.Append(
        created, List.of(new StreamAppend(stream, ExpectedRevision.ANY, List.of(event))), null);
  }

  private StreamAppend write() {
    String stream = stream();
    long revision = Math.min(model.state(stream).revision(), 1 << 20);
    ExpectedRevision expected =
        switch (random.nextInt(12)) {
          case 0 -> ExpectedRevision.NO_STREAM;
          case 1 -> ExpectedRevision.STREAM_EXISTS;
          case 2, 3, 4, 5 ->
              revision < 0 ? ExpectedRevision.NO_STREAM : ExpectedRevision.exactly(revision);
          default -> ExpectedRevision.ANY;
        };
    return new StreamAppend(stream, expected, some(0, 3, this::event));
  }

  private ImportedEvent imported() {
    boolean isMetadata = random.nextInt(4) == 0;
    String stream = isMetadata ? "$$" + stream() : stream();
    long revision = Math.clamp(model.state(stream).revision(), 0, 1 << 20) + random.nextInt(3);
    if (!isMetadata && random.nextInt(20) == 0) {
      revision = ExpectedRevision.TOMBSTONE;
    }
    return new ImportedEvent(
        stream, revision, nowMillis - random.nextInt(100_000), isMetadata ? metadata() : event());
  }

  private ProposedEvent metadata() {
    String limits =
        switch (random.nextInt(6)) {
          case 0 -> "\"$tb\":" + Long.MAX_VALUE;
          case 1 -> "\"$tb\":" + random.nextInt(20);
          case 2 -> "\"$maxCount\":" + (1 + random.nextInt(6));
          case 3, 4 -> "\"$maxAge\":" + (1 + random.nextInt(80));
          default -> "";
        };
    return metadata(limits);
  }

  private ProposedEvent metadata(String limits) {
    byte[] document = ("{" + limits + "}").getBytes(UTF_8);
    byte[] own = random.nextInt(8) == 0 ? "{\"by\":1}".getBytes(UTF_8) : new byte[0];
    var event =
        new ProposedEvent(
            id(), StreamMetadata.EVENT_TYPE, ContentType.JSON, document, own, List.of());
    promises.requested(event);
    return event;
  }

  private ProposedEvent event() {
    return event(random.nextInt(20) == 0 ? "$system" : type(), "{}", some(0, 2, this::tag));
  }

  private ProposedEvent event(String type, String json, List<String> tags) {
    return new ProposedEvent(id(), type, ContentType.JSON, json.getBytes(UTF_8), new byte[0], tags);
  }

  private EventId id() {
    return new EventId(1, ++ids);
  }

  EventQuery query() {
    return new EventQuery(
        some(
            random.nextInt(10) == 0 ? 0 : 1,
            2,
            () -> new EventQuery.Item(some(0, 2, this::type), some(0, 2, this::tag))));
  }

  /** Streams, tags and types share names, because their rows must not be confused. */
  String stream() {
    return name(streams);
  }

  private String tag() {
    return name(60);
  }

  private String type() {
    return name(12);
  }

  /** Low numbers are frequent, and high numbers are rare. */
  private String name(int count) {
    return "s-" + random.nextInt(1 + random.nextInt(1 + random.nextInt(count)));
  }

  private <T> List<T> some(int min, int max, Supplier<T> one) {
    return Stream.generate(one).limit(min + (long) random.nextInt(max - min + 1)).toList();
  }
}
