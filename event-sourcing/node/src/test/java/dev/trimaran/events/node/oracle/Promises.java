package dev.trimaran.events.node.oracle;

import dev.trimaran.events.core.codec.MetadataJson;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks two promises that release 0.6.0 breaks: deleted events never return, and only a limit, a
 * deletion or a scavenge hides an event. It uses the limits that clients have requested, and
 * ignores whatever the node has added to their commands.
 */
final class Promises {

  private static final class Stream {
    StreamMetadata limits = StreamMetadata.NONE;
    long next;
    long deletedBefore;

    /** The revision after the last gap of an import. */
    long first;
  }

  private final Map<EventId, StreamMetadata> requested = new HashMap<>();
  private final Map<String, Stream> streams = new HashMap<>();

  /** The events that a read returned after a scavenge, which therefore did not hide them. */
  private final Set<Long> survivors = new HashSet<>();

  void requested(ProposedEvent metadata) {
    requested.put(metadata.id(), MetadataJson.read(metadata.data()));
  }

  private Stream stream(String name) {
    return streams.computeIfAbsent(name, _ -> new Stream());
  }

  /**
   * Applies an event of the log.
   *
   * @param isHistory whether an import or an earlier release wrote it. Such metadata must keep its
   *     old effect, which is to restore deleted events
   */
  void recorded(RecordedEvent event, boolean isHistory) {
    if (StreamNames.isMetadata(event.stream())) {
      StreamMetadata limits = requested.get(event.event().id());
      if (limits != null) {
        describe(stream(StreamNames.describedStream(event.stream())), limits, isHistory);
      }
      return;
    }
    Stream stream = stream(event.stream());
    if (event.revision() == ExpectedRevision.TOMBSTONE) {
      stream.first = Long.MAX_VALUE;
    } else {
      stream.first = event.revision() > stream.next ? event.revision() : stream.first;
      stream.next = event.revision() + 1;
    }
  }

  private static void describe(Stream stream, StreamMetadata limits, boolean isHistory) {
    boolean deletes = limits.truncateBefore() == StreamMetadata.DELETED;
    stream.limits = deletes ? limits.withTruncateBefore(0) : limits;
    if (deletes) {
      stream.deletedBefore = stream.next;
    } else if (isHistory) {
      stream.deletedBefore = 0;
    }
  }

  /** Checks a complete read of a stream against all events that the stream ever had. */
  void check(
      String name,
      List<RecordedEvent> all,
      Set<Long> read,
      Predicate<RecordedEvent> isSelected,
      long nowMillis) {
    if (StreamNames.isMetadata(name)) {
      return;
    }
    Stream stream = stream(name);
    for (RecordedEvent event : all) {
      boolean isDeleted = event.revision() < stream.deletedBefore;
      if (read.contains(event.position())) {
        require(!isDeleted, "deleted events never return", event);
        if (isSelected.test(event)) {
          survivors.add(event.position());
        }
      } else {
        boolean isLimited =
            event.revision() < stream.limits.first(stream.next - 1)
                || event.created() < stream.limits.oldestMillis(nowMillis);
        boolean isGone = isDeleted || event.revision() < stream.first || stream.first > stream.next;
        boolean isScavenged = isSelected.test(event) && !survivors.contains(event.position());
        require(
            isLimited || isGone || isScavenged,
            "only a limit, a deletion or a scavenge hides an event",
            event);
      }
    }
  }

  private static void require(boolean isKept, String promise, RecordedEvent event) {
    if (!isKept) {
      throw new AssertionError(promise + ": " + event.revision() + "@" + event.stream());
    }
  }
}
