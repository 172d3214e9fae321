package dev.trimaran.events.toolkit.remote;

import dev.trimaran.events.client.failover.CallFailure;
import dev.trimaran.events.client.log.SeenEvent;
import dev.trimaran.events.toolkit.log.EventLogException;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the store has lost events, as after a restore or a forced recovery.
 *
 * <p>The mark is the position and ID of the latest event that this client has read or written. Each
 * request carries it, and a node serves the request only if the store still has that event. After a
 * loss, any decision in progress may rest on the lost events, so all later calls fail.
 *
 * <p>A later event may replace the mark only if both are known to be in the same log. A higher
 * position does not prove that, because responses from before and after a restore can be processed
 * in either order. Each mark therefore names an <em>incarnation</em> (one start of one node) whose
 * log has the event, and marks of different incarnations are all kept until one node has checked
 * them. This class is thread-safe.
 */
final class HighWaterMark {

  /** An immutable list with at most one mark per incarnation. */
  private volatile List<SeenEvent> marks = List.of();

  private volatile @Nullable EventLogException loss;

  /** Makes a call, which must send the marks that it is given. Throws if events have been lost. */
  <R> R guard(Function<List<SeenEvent>, R> call) {
    EventLogException earlier = loss;
    if (earlier != null) {
      throw new EventLogException(earlier.kind(), String.valueOf(earlier.getMessage()), earlier);
    }
    try {
      return call.apply(marks);
    } catch (EventLogException e) {
      if (e.getCause() instanceof StatusRuntimeException status
          && CallFailure.kind(status).equals("lost-events")) {
        loss = e;
      }
      throw e;
    }
  }

  boolean hasLostEvents() {
    return loss != null;
  }

  /**
   * Records a response. Call this method before the application can see that response.
   *
   * @param sent the marks in the request
   * @param incarnation the incarnation that has responded
   * @param event the latest event that the call has read or written, if any
   */
  synchronized void observe(List<SeenEvent> sent, long incarnation, @Nullable SeenEvent event) {
    List<SeenEvent> kept = new ArrayList<>();
    SeenEvent latest = event;
    for (SeenEvent mark : marks) {
      boolean isInSameLog = mark.getIncarnation() == incarnation || sent.contains(mark);
      if (!isInSameLog) {
        kept.add(mark);
      } else if (latest == null || mark.getPosition() > latest.getPosition()) {
        latest = mark;
      }
    }
    if (latest != null) {
      kept.add(latest.toBuilder().setIncarnation(incarnation).build());
    }
    marks = List.copyOf(kept);
  }
}
