package dev.trimaran.operations.importer.events;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.client.streams.ReadResp;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates checkpoints from the source to the target. A checkpoint identifies the last event that
 * a subscriber has handled. A subscriber that continues after the translated checkpoint misses no
 * event.
 */
final class Checkpoints {

  /** The name of an event, {@code revision@stream}, which is also the data of a link to it. */
  static final Pattern LINK = Pattern.compile("(\\d{1,18})@(.+)");

  private static final int LINKS_PER_READ = 64;

  private final StoreClient source;
  private final StoreClient target;

  Checkpoints(StoreClient source, StoreClient target) {
    this.source = source;
    this.target = target;
  }

  /** Returns the last source position that has been imported, if any. */
  Optional<LogPosition> importedEnd() {
    return target.last(ProgressMarker.STREAM).map(ProgressMarker::of).map(ProgressMarker::end);
  }

  /**
   * Translates a position in {@code $all}. This reads only the target.
   *
   * @return the target position that divides the imported events in the same place
   */
  long position(LogPosition checkpoint) {
    LogEvent found =
        target
            .last(ProgressMarker.STREAM)
            .orElseThrow(() -> notImported(checkpoint, "the target contains no import"));
    LogPosition end = ProgressMarker.of(found).end();
    if (checkpoint.commit() > end.commit()) {
      // KurrentDB hides some records from $all, so a checkpoint may follow the last readable event.
      String hint = "run trimaran import without --translate; if that writes no events, translate ";
      throw notImported(checkpoint, "the import has reached only " + end)
          .withHint(hint + end + " instead");
    }
    // Find the first batch that ends at or after the checkpoint.
    long low = 0;
    long high = found.revision();
    while (low < high) {
      long middle = (low + high) >>> 1;
      LogEvent stored = target.readForwards(ProgressMarker.STREAM, middle, 1).getFirst();
      if (checkpoint.isAfter(ProgressMarker.of(stored).end())) {
        low = middle + 1;
      } else {
        high = middle;
        found = stored;
      }
    }
    ProgressMarker marker = ProgressMarker.of(found);
    long handled = marker.positions().stream().filter(at -> !at.isAfter(checkpoint)).count();
    return marker.targetPosition((int) handled - 1, found);
  }

  private static TrimaranException notImported(Object checkpoint, String reason) {
    return TrimaranException.wrongState(
        "NOT_IMPORTED",
        "cannot translate " + checkpoint + ": " + reason,
        "run trimaran import without --translate first");
  }

  /**
   * Translates a revision of a link stream such as {@code $ce-order}, through the event that the
   * link points to. If that event has been deleted, the nearest earlier link is used.
   *
   * @return the revision in the target, or -1 if the subscriber must start at the beginning
   */
  long linkRevision(String stream, long revision) {
    for (long from = revision; from >= 0; ) {
      List<ReadResp.ReadEvent> links = source.readBackwards(stream, from, LINKS_PER_READ);
      if (links.isEmpty()) {
        break;
      }
      for (ReadResp.ReadEvent link : links) {
        Optional<LogEvent> copy =
            link.hasEvent() ? copyOf(LogEvent.of(link.getEvent())) : Optional.empty();
        if (copy.isPresent()) {
          return lastLinkUpTo(stream, copy.get().position());
        }
      }
      from = links.getLast().getLink().getStreamRevision() - 1;
    }
    return -1;
  }

  /** Like {@link #linkRevision}, but first checks that the import has reached the link. */
  long storedRevision(String stream, long revision) {
    String name = revision + "@" + stream;
    LogPosition end =
        importedEnd().orElseThrow(() -> notImported(name, "the target contains no import"));
    if (source.last(stream).filter(last -> last.revision() >= revision).isEmpty()) {
      throw TrimaranException.wrongState(
          "NOT_FOUND",
          "cannot translate " + name + ": the source has no such revision",
          "check the stream's name and the revision");
    }
    for (ReadResp.ReadEvent link : source.readBackwards(stream, revision, 1)) {
      if (link.hasEvent() && LogEvent.of(link.getEvent()).position().isAfter(end)) {
        throw notImported(name, "the import has reached only " + end);
      }
    }
    return linkRevision(stream, revision);
  }

  /**
   * Translates the data of a link. A link to an entry of a link stream needs that entry's revision
   * in the target. The result is empty if the entry or its event has been deleted from the source.
   */
  Optional<String> link(String data) {
    Matcher name = LINK.matcher(data);
    if (!name.matches() || !SystemStreams.isLinkStream(name.group(2))) {
      return Optional.of(data);
    }
    String stream = name.group(2);
    long revision = Long.parseLong(name.group(1));
    return source.readBackwards(stream, revision, 1).stream()
        .filter(read -> read.hasEvent() && read.getLink().getStreamRevision() == revision)
        .findFirst()
        .flatMap(read -> copyOf(LogEvent.of(read.getEvent())))
        .map(copy ->
            target
                .readForwards(stream, Math.max(0, lastLinkUpTo(stream, copy.position())), 1)
                .stream()
                .filter(entry -> entry.position().equals(copy.position()))
                .findFirst()
                .orElse(copy)
                .name());
  }

  private Optional<LogEvent> copyOf(LogEvent original) {
    return target.readForwards(original.stream(), original.revision(), 1).stream()
        .filter(copy -> copy.id().equals(original.id()))
        .findFirst();
  }

  /** In the target, a link has the position of the event that it points to. */
  private long lastLinkUpTo(String stream, LogPosition position) {
    long low = -1;
    long high = target.last(stream).map(LogEvent::revision).orElse(-1L);
    while (low < high) {
      long middle = (low + high + 1) >>> 1;
      List<LogEvent> next = target.readForwards(stream, middle, 1);
      if (next.isEmpty() || next.getFirst().position().isAfter(position)) {
        high = middle - 1;
      } else {
        low = next.getFirst().revision();
      }
    }
    return low;
  }
}
