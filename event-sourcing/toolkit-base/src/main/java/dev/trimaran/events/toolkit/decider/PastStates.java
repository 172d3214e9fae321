package dev.trimaran.events.toolkit.decider;

import dev.trimaran.events.toolkit.limits.Reads;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.snapshot.SnapshotSession;
import dev.trimaran.events.toolkit.snapshot.SnapshotStore;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.util.function.Predicate;

/**
 * Computes the earlier states of a stream. A snapshot is used only if the stream is truncated.
 *
 * @hidden for the toolkit's own packages
 */
public record PastStates(EventLog log, EventSerializer events, Snapshots snapshots, String stream) {

  /**
   * Applies the stream's events up to the first event that is not included.
   *
   * @param included a revision that is included even if its event is gone, or {@link Page#NONE}
   */
  public <S, E> S stateWhile(
      Decider<?, S, E> decider, long included, Predicate<RecordedEvent> isIncluded) {
    S initial = decider.initial();
    var replay = new Replay<>(events, decider, new Scope.Stream(stream));
    return new StateGuard(initial, initial)
        .around(() -> replayWhile(replay, start(initial, included, isIncluded), isIncluded));
  }

  private <S> SnapshotSession.Start<S> start(
      S initial, long included, Predicate<RecordedEvent> isIncluded) {
    Page page = Reads.nonEmpty(log, Read.stream(stream).upToDate());
    if (page.events().isEmpty()
        ? page.last() == Page.NONE
        : page.events().getFirst().revision() == 0) {
      return new SnapshotSession.Start<>(initial, 0, null, page);
    }
    var start =
        new SnapshotSession<>(new SnapshotStore(log, snapshots), events, stream, initial).start();
    boolean includesSnapshot = start.snapshot() != null && included >= start.next() - 1;
    if (!includesSnapshot
        && (start.page().events().isEmpty()
            || !isIncluded.test(start.page().events().getFirst()))) {
      throw removed();
    }
    return start;
  }

  private <S> S replayWhile(
      Replay<S, ?> replay, SnapshotSession.Start<S> start, Predicate<RecordedEvent> isIncluded) {
    S state = start.state();
    long next = start.next();
    Page page = start.page();
    while (true) {
      for (RecordedEvent event : page.events()) {
        if (event.revision() < next) {
          continue; // The snapshot includes this event.
        }
        if (event.revision() > next) {
          throw removed();
        }
        if (!isIncluded.test(event)) {
          return state;
        }
        state = replay.apply(state, event);
        next++;
      }
      if (page.end()) {
        return state;
      }
      page = Reads.nonEmpty(log, Read.stream(stream).upToDate().from(page.next()));
      if (page.events().isEmpty()) {
        throw removed();
      }
    }
  }

  private IllegalStateException removed() {
    return new IllegalStateException(
        "the first events of stream " + stream + " were removed, so that state is unknown");
  }
}
