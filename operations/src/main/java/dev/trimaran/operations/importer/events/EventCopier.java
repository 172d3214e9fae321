package dev.trimaran.operations.importer.events;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.client.log.AppendEventsResponse;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.log.ImportEventsRequest;
import dev.trimaran.operations.importer.job.SourceGuard;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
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
  private final SourceGuard guard;

  private final List<LogEvent> batch = new ArrayList<>();
  private long batchBytes;
  private LogCursor cursor;

  /** The last event that was read after the last marker, or null if there is none. */
  private @Nullable LogEvent lastRead;

  /** Up to this position, each batch has one event, to find the event that the target rejected. */
  private LogPosition isolateUntil = LogPosition.START;

  private long nextMarker;
  private long total;

  /** Creates a copier that continues after the target's last marker. */
  EventCopier(
      StoreClient source,
      StoreClient target,
      String sourceName,
      Unsupported unsupported,
      SourceGuard guard) {
    this.guard = guard;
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
    return new LogCursor(
        source,
        marker.map(ProgressMarker::end).orElse(LogPosition.START),
        page ->
            guard.check(
                new EventHistory(source, sourceName, page.isEmpty() ? null : page.getLast())));
  }

  /** Returns the position of the last source event that has been read. */
  LogPosition position() {
    return cursor.position();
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
            || !batch.getLast().position().isAfter(isolateUntil)
            || batchBytes + next.content().getSerializedSize() > BATCH_BYTES);
  }

  private void add(LogEvent event) {
    if (SystemStreams.isCopied(event.stream())) {
      batch.add(withoutIgnoredMetadata(event));
      batchBytes += event.content().getSerializedSize();
    } else {
      SystemStreams.lostDefinition(event)
          .ifPresent(name -> unsupported.definition(name, Unsupported.NOT_AN_EVENT));
    }
    lastRead = event;
    cursor.advance();
  }

  /**
   * The placeholder of ignored metadata sets no limits either, so both sides show the same events.
   */
  private LogEvent withoutIgnoredMetadata(LogEvent event) {
    Optional<String> reason = IgnoredMetadata.reason(event);
    if (reason.isEmpty()) {
      return event;
    }
    if (!IgnoredMetadata.isReplaced(source, event)) {
      unsupported.ignoredMetadata(event, reason.get());
    }
    return event.placeholder();
  }

  /** Writes the batch. Returns false if the copier had to go back to the target's last marker. */
  private boolean write() {
    LogEvent end = Objects.requireNonNull(lastRead);
    boolean isWritten = writeOrSkip(end);
    if (isWritten) {
      nextMarker++;
      total += batch.size();
    }
    batch.clear();
    batchBytes = 0;
    lastRead = null;
    return isWritten;
  }

  /**
   * Sends the batch until the target accepts what remains of it, or until it must be read again.
   */
  private boolean writeOrSkip(LogEvent end) {
    int size = batch.size();
    while (true) {
      Rejection rejection = send(end, size - batch.size());
      if (rejection.invalid() != null) {
        if (batch.size() > 1) {
          isolateUntil = end.position();
          cursor = resume();
          return false;
        }
        skipInvalid(rejection.invalid());
      } else if (rejection.conflicts().isEmpty()) {
        return true;
      } else if (rejection.conflicts().getLast() == batch.size()) {
        resumeAfterExistingMarker();
        return false;
      } else {
        for (int index : rejection.conflicts()) {
          unsupported.event(
              batch.get(index), "the target's stream already has this revision or a later one");
        }
        rejection.conflicts().reversed().forEach(index -> batch.remove((int) index));
      }
    }
  }

  /** The marker was written by an attempt whose response was lost, or by another process. */
  private void resumeAfterExistingMarker() {
    long rejected = nextMarker;
    cursor = resume();
    if (nextMarker <= rejected) {
      throw TrimaranException.failed(
          "BAD_IMPORT_STATE",
          "cannot record the progress, because the target's stream "
              + ProgressMarker.STREAM
              + " was deleted",
          "import into an empty event store");
    }
  }

  /**
   * Replaces the batch's only event with a placeholder, because a missing revision would hide the
   * earlier events of its stream. If the stream itself is invalid, removes the placeholder too.
   */
  private void skipInvalid(String reason) {
    LogEvent event = batch.removeFirst();
    if (!event.equals(event.placeholder())) {
      String prefix = "cannot import " + event.name() + ": ";
      unsupported.event(
          event, reason.startsWith(prefix) ? reason.substring(prefix.length()) : reason);
      batch.add(event.placeholder());
    }
  }

  /** Sends the batch and its marker. */
  private Rejection send(LogEvent end, int skipped) {
    var builder = ImportEventsRequest.newBuilder();
    batch.forEach(event -> builder.addEvents(event.content()));
    List<LogPosition> positions = batch.stream().map(LogEvent::position).toList();
    var marker =
        new ProgressMarker(
            sourceName, end.position(), end.id(), total + batch.size(), skipped, positions);
    ImportEventsRequest request =
        builder.addEvents(marker.toEvent(nextMarker, System.currentTimeMillis())).build();
    return target.call(channel -> {
      try {
        AppendEventsResponse response =
            target.withTimeout(EventLogGrpc.newBlockingStub(channel)).importEvents(request);
        return new Rejection(
            response.getRefused().getViolationsList().stream()
                .map(AppendEventsResponse.Violation::getWrite)
                .toList(),
            null);
      } catch (StatusRuntimeException e) {
        return invalid(e);
      }
    });
  }

  /** Returns the rejection if an event of the batch may have caused a failure, or else throws. */
  private Rejection invalid(StatusRuntimeException failure) {
    Status.Code code = failure.getStatus().getCode();
    if (code == Status.Code.UNIMPLEMENTED) {
      throw TrimaranException.failed(
          "UNIMPLEMENTED",
          "the target cannot import events, because it does not run Trimaran 0.3 or later",
          "upgrade all of its nodes, or select another cluster with --dir or --endpoints");
    }
    if (batch.isEmpty()
        || (code != Status.Code.INVALID_ARGUMENT && code != Status.Code.RESOURCE_EXHAUSTED)) {
      throw failure;
    }
    return new Rejection(List.of(), String.valueOf(failure.getStatus().getDescription()));
  }

  /**
   * The target's objections to a batch, of which there are none if it was written.
   *
   * @param conflicts the ascending indexes of the events whose revisions the target already has
   * @param invalid the reason why the target cannot store one of the events, or null
   */
  private record Rejection(List<Integer> conflicts, @Nullable String invalid) {}
}
