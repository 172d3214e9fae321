package dev.trimaran.cli.migration.events;

import dev.trimaran.events.client.log.AppendEventsResponse;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.log.ImportEventsRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies the source's events to the target exactly once. A batch is atomic and includes the next
 * revision of the marker stream, so the target rejects a batch that it already has.
 */
final class EventCopier {

  /** The maximum number of events in a batch. */
  static final int BATCH_EVENTS = 500;

  /**
   * The maximum size of a batch with more than one event. A batch is one entry in the target's log,
   * and reading any of its events later reads the whole entry, so batches are small.
   */
  static final int BATCH_BYTES = 64 << 10;

  private final StoreClient source;
  private final StoreClient target;
  private final String sourceName;
  private final Unsupported unsupported;

  private final List<LogEvent> batch = new ArrayList<>();
  private long batchBytes;
  private LogCursor cursor;

  /** The last event that was read after the last marker, or null if there is none. */
  private @Nullable LogEvent lastRead;

  private long nextMarker;
  private long total;

  /** Creates a copier that continues after the target's last marker. */
  EventCopier(StoreClient source, StoreClient target, String sourceName, Unsupported unsupported) {
    this.source = source;
    this.target = target;
    this.sourceName = sourceName;
    this.unsupported = unsupported;
    this.cursor = resume();
  }

  private LogCursor resume() {
    Optional<LogEvent> stored = target.last(ProgressMarker.STREAM);
    Optional<ProgressMarker> marker = stored.map(ProgressMarker::of);
    nextMarker = stored.map(event -> event.revision() + 1).orElse(0L);
    total = marker.map(ProgressMarker::total).orElse(0L);
    return new LogCursor(source, marker.map(ProgressMarker::end).orElse(LogPosition.START));
  }

  /** Returns the number of events that have been imported, including those of earlier runs. */
  long total() {
    return total;
  }

  /**
   * Copies the events up to the position that is now the end of the source's log.
   *
   * @param onProgress receives the fraction of the source's log that has been read
   */
  void catchUp(DoubleConsumer onProgress) {
    LogPosition end =
        source.newest(1).stream().map(LogEvent::position).findFirst().orElse(LogPosition.START);
    long read = 0;
    while (true) {
      LogEvent event = cursor.peek();
      if (event == null || event.position().isAfter(end)) {
        if (batch.isEmpty() || write()) {
          return;
        }
      } else if (!isFull(event)) {
        add(event);
        if (++read % BATCH_EVENTS == 0) {
          onProgress.accept((double) event.position().commit() / Math.max(1, end.commit()));
        }
      } else {
        write();
      }
    }
  }

  /**
   * Records that the source's internal events after the last batch have been read, so that their
   * positions can be translated too.
   */
  void finish() {
    if (lastRead != null) {
      write();
    }
  }

  private boolean isFull(LogEvent next) {
    return !batch.isEmpty()
        && (batch.size() == BATCH_EVENTS
            || batchBytes + next.content().getSerializedSize() > BATCH_BYTES);
  }

  private void add(LogEvent event) {
    if (SystemStreams.isCopied(event.stream())) {
      batch.add(event);
      batchBytes += event.content().getSerializedSize();
    } else {
      SystemStreams.lostDefinition(event)
          .ifPresent(name ->
              unsupported.definition(
                  name, "only events and persistent subscriptions are imported"));
    }
    lastRead = event;
    cursor.advance();
  }

  /** Writes the batch. Returns false if the copier had to go back to the target's last marker. */
  private boolean write() {
    LogEvent end = Objects.requireNonNull(lastRead);
    int size = batch.size();
    List<Integer> rejected = send(end, 0);
    while (!rejected.isEmpty() && rejected.getLast() < batch.size()) {
      for (int index : rejected) {
        unsupported.event(
            "the event " + batch.get(index).name(),
            "the target's stream already has this revision or a later one");
      }
      rejected.reversed().forEach(index -> batch.remove((int) index));
      rejected = send(end, size - batch.size());
    }
    if (rejected.isEmpty()) {
      nextMarker++;
      total += batch.size();
    } else {
      // The marker exists, so an attempt whose response was lost, or another process, wrote it.
      cursor = resume();
    }
    batch.clear();
    batchBytes = 0;
    lastRead = null;
    return rejected.isEmpty();
  }

  /** Sends the batch and its marker, and returns the indexes of the rejected events in order. */
  private List<Integer> send(LogEvent end, int skipped) {
    var builder = ImportEventsRequest.newBuilder();
    batch.forEach(event -> builder.addEvents(event.content()));
    List<LogPosition> positions = batch.stream().map(LogEvent::position).toList();
    var marker =
        new ProgressMarker(
            sourceName, end.position(), end.id(), total + batch.size(), skipped, positions);
    ImportEventsRequest request =
        builder.addEvents(marker.toEvent(nextMarker, System.currentTimeMillis())).build();
    AppendEventsResponse response =
        target.call(channel ->
            target.withTimeout(EventLogGrpc.newBlockingStub(channel)).importEvents(request));
    return response.getRefused().getViolationsList().stream()
        .map(AppendEventsResponse.Violation::getWrite)
        .toList();
  }
}
