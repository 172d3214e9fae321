package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.worker.history.HeldEvents;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The events of one transaction, checked for erasures. Reading the log may need a connection from
 * the transaction's pool, so the check comes first, and the batch ends where the check ends.
 */
final class CheckedBatch {
  /** The check has expired while the transaction waited for a connection or a lock. */
  static final class Expired extends Exception {
    private static final long serialVersionUID = 1;
  }

  private final List<RecordedEvent> events;
  private final HeldEvents held;
  private final boolean mayExpire;
  private final @Nullable RecordedEvent first;

  /**
   * Checks the first events, which may read the log.
   *
   * @param mayExpire false to apply the first event after any wait, so that a slow database still
   *     makes progress
   */
  CheckedBatch(
      List<RecordedEvent> events,
      Predicate<RecordedEvent> isOmitted,
      HeldEvents held,
      Partition partition,
      boolean mayExpire) {
    this.events = events;
    this.held = held;
    this.mayExpire = mayExpire;
    this.first =
        events.stream()
            .filter(isOmitted.negate())
            .findFirst()
            .map(event -> held.current(event, partition.of()))
            .orElse(null);
  }

  List<RecordedEvent> events() {
    return events;
  }

  /**
   * Returns the form in which to apply an event, or null if the batch must end before the event.
   */
  @Nullable RecordedEvent current(RecordedEvent event) throws Expired {
    RecordedEvent known = held.known(event);
    if (known != null || first == null || first.position() != event.position()) {
      return known;
    }
    if (mayExpire) {
      throw new Expired();
    }
    return first;
  }
}
