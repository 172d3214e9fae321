package dev.trimaran.server.dashboard;

import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.ReadMeter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The route with which the dashboard steps through a stream: one event, its neighbors, and the
 * snapshots that the toolkit has saved of the stream.
 *
 * <p>Those snapshots are in the stream {@code snapshot-KEY-STREAM}, and only the application knows
 * the key. However, all streams with the same type of state share a key, so this route collects the
 * keys from a sample of the store's snapshots, and then looks each of them up.
 */
record StreamSteps(StreamRoutes streams) {

  private static final int NEARBY_EVENTS = 9;
  private static final int MAX_SAMPLED_SNAPSHOTS = 200;
  private static final int MAX_READ_BYTES = 2 << 20;
  private static final String SNAPSHOTS = "$idx-ce-snapshot";
  private static final Pattern SNAPSHOT_STREAM =
      Pattern.compile("snapshot-(?<key>[^-.]+\\.[^-]+)-(?<stream>.+)", Pattern.DOTALL);

  /** Returns the visible event of {@code stream} that is closest to {@code revision}. */
  Object show(Request request) throws IOException, RejectedRequestException {
    EventReader reader = streams.reader();
    String stream = request.text("stream").isEmpty() ? suggestion() : request.text("stream");
    if (StreamNames.isSystem(stream)) {
      throw new RejectedRequestException(400, "open a system stream in the Data view instead");
    }
    var end = reader.readStream(stream, Long.MAX_VALUE, Direction.BACKWARDS, 1, MAX_READ_BYTES);
    if (end.events().isEmpty()) {
      return Map.of("stream", stream, "snapshots", List.of());
    }
    RecordedEvent last = end.events().getFirst();
    long revision =
        Math.clamp(request.number("revision", Long.MAX_VALUE), end.first(), last.revision());
    RecordedEvent event =
        revision == last.revision()
            ? last
            : reader
                .readStream(stream, revision, Direction.FORWARDS, 1, MAX_READ_BYTES)
                .events()
                .stream()
                .findFirst()
                .orElse(last);
    List<RecordedEvent> nearby = nearby(event, last.revision());

    // The toolkit saves a snapshot right after the last event that the snapshot includes.
    var following = sample(nearby.getFirst().position(), Direction.FORWARDS);
    var latest = sample(Long.MAX_VALUE, Direction.BACKWARDS);
    Set<String> keys = new TreeSet<>();
    Stream.concat(names(following), names(latest)).forEach(name -> keys.add(name.group("key")));
    List<Object> snapshots = new ArrayList<>();
    for (String key : keys) {
      long before = ReadMeter.usedBytes();
      int known = snapshots.size();
      addSnapshot(key, nearby, snapshots);
      // Only the displayed beginning of the snapshot remains in memory.
      long shownBytes = 2L * ByteText.MAX_VALUE_BYTES * (snapshots.size() - known);
      ReadMeter.release(Math.max(0, ReadMeter.usedBytes() - before - shownBytes));
    }
    return Map.of(
        "stream", stream,
        "first", end.first(),
        "last", last.revision(),
        "event", EventBrowser.describe(event, ByteText.MAX_VALUE_BYTES),
        "nearby", nearby.stream().map(StreamSteps::summary).toList(),
        "snapshots", snapshots,
        "isSearchComplete", latest.end());
  }

  /** Returns the stream of the latest snapshot, or else a recently written stream, or else "". */
  private String suggestion() throws IOException {
    var recent =
        streams
            .reader()
            .readAll(Long.MAX_VALUE, Direction.BACKWARDS, NEARBY_EVENTS, MAX_READ_BYTES);
    return Stream.concat(
            names(sample(Long.MAX_VALUE, Direction.BACKWARDS)).map(name -> name.group("stream")),
            recent.events().stream().map(RecordedEvent::stream))
        .filter(name -> !StreamNames.isSystem(name))
        .findFirst()
        .orElse("");
  }

  /** Returns the event with its neighbors, or alone if the neighbors are too large to read. */
  private List<RecordedEvent> nearby(RecordedEvent event, long last) throws IOException {
    if (event.event().data().length > MAX_READ_BYTES) {
      return List.of(event);
    }
    long from =
        Math.max(0, Math.min(event.revision() - NEARBY_EVENTS / 2, last + 1 - NEARBY_EVENTS));
    EventReader reader = streams.reader();
    var page =
        reader.readStream(event.stream(), from, Direction.FORWARDS, NEARBY_EVENTS, MAX_READ_BYTES);
    boolean hasEvent = page.events().stream().anyMatch(each -> each.revision() == event.revision());
    return hasEvent ? page.events() : List.of(event);
  }

  private static Object summary(RecordedEvent event) {
    return Map.of("revision", event.revision(), "type", event.type());
  }

  private EventReader.AllPage sample(long from, Direction direction) throws IOException {
    var links = streams.store().links();
    return links.readIndex(SNAPSHOTS, from, direction, MAX_SAMPLED_SNAPSHOTS, MAX_READ_BYTES);
  }

  private static Stream<Matcher> names(EventReader.AllPage snapshots) {
    return snapshots.events().stream()
        .map(snapshot -> SNAPSHOT_STREAM.matcher(snapshot.stream()))
        .filter(Matcher::matches);
  }

  private void addSnapshot(String key, List<RecordedEvent> nearby, List<Object> snapshots)
      throws IOException {
    EventReader reader = streams.reader();
    String stream = nearby.getFirst().stream();
    String name = "snapshot-" + key + "-" + stream;
    var page = reader.readStream(name, Long.MAX_VALUE, Direction.BACKWARDS, 1, MAX_READ_BYTES);
    for (RecordedEvent snapshot : page.events()) {
      var named =
          reader.readStream(stream, revisionIn(snapshot), Direction.FORWARDS, 1, MAX_READ_BYTES);
      Stream.concat(named.events().stream(), nearby.stream())
          .filter(event -> isSnapshotAt(snapshot, event))
          .findFirst()
          .ifPresent(event ->
              snapshots.add(
                  Map.of(
                      "revision", event.revision(),
                      "stateType", key.substring(0, key.indexOf('.')),
                      "data", ByteText.value(snapshot.event().data(), ByteText.MAX_VALUE_BYTES))));
    }
  }

  private static long revisionIn(RecordedEvent snapshot) {
    try {
      return Math.max(0, Long.parseLong(JsonFields.ofEvent(snapshot.event().data(), "revision")));
    } catch (NumberFormatException e) {
      return 0; // A snapshot of personal data is encrypted, and is recognized only by its ID.
    }
  }

  /** The toolkit derives the ID of a snapshot from the ID of the last event that it includes. */
  private static boolean isSnapshotAt(RecordedEvent snapshot, RecordedEvent event) {
    byte[] source = ByteText.utf8(snapshot.stream() + StreamRoutes.idOf(event));
    return UUID.nameUUIDFromBytes(source).toString().equals(StreamRoutes.idOf(snapshot))
        // A snapshot that was rebuilt at the same event has another ID.
        || JsonFields.ofEvent(snapshot.event().data(), "event").equals(StreamRoutes.idOf(event));
  }
}
