package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.status.HungCall;
import java.util.ArrayList;
import java.util.List;

/**
 * Inspects the event handlers of a log, and retries or skips their failed events. It needs only the
 * log, so it works in any process. All methods throw {@link EventLogException} if the log fails.
 * {@link WorkerAdmin} can also measure the lag in time, and reset and delete handlers.
 */
public final class HandlerAdmin {

  private final WorkerAdmin admin;

  private HandlerAdmin(EventLog log) {
    this.admin = WorkerAdmin.handlers(log);
  }

  /** Returns an instance for the handlers of the given log. */
  public static HandlerAdmin of(EventLog log) {
    return new HandlerAdmin(log);
  }

  /** Returns the status of every handler that has a checkpoint, ordered by name. */
  public List<HandlerStatus> list() {
    return admin.list().stream().map(HandlerAdmin::convert).toList();
  }

  /**
   * Returns the status of a handler.
   *
   * @throws IllegalArgumentException if the log has no such handler
   */
  public HandlerStatus status(String handler) {
    return convert(admin.status(handler));
  }

  /**
   * Requests that a stuck stream be retried without further delay. The request is stored in the
   * log, and this method does not wait for the handler to execute it.
   *
   * @return the failure that is retried
   * @throws IllegalArgumentException if there is no such handler, or the stream is not stuck
   */
  public Stuck retry(String handler, String stream) {
    return admin.retry(handler, stream);
  }

  /** Like {@link #retry}, but for every stream that is stuck now. */
  public List<Stuck> retryAll(String handler) {
    return admin.retryAll(handler);
  }

  /**
   * Like {@link #retry}, but omits the failed event and continues with the stream's next event.
   *
   * @return the failure whose event is skipped
   */
  public Stuck skip(String handler, String stream) {
    return admin.skip(handler, stream);
  }

  private static HandlerStatus convert(WorkerStatus status) {
    List<Stuck> stuck = new ArrayList<>(status.stuck());
    for (HungCall call : status.hung()) {
      stuck.removeIf(each -> each.key().equals(call.key()));
      stuck.add(new Stuck(call.key(), call.position(), call.toString()));
    }
    return new HandlerStatus(
        status.name(),
        status.leased(),
        status.updated().orElseThrow(),
        status.position(),
        status.lag().orElse(0),
        stuck);
  }
}
