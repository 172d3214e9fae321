package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import java.util.List;

/**
 * Inspects the event handlers of a log, and retries or skips their failed events. It needs only the
 * log, so it works in any process. All methods throw {@link EventLogException} if the log fails.
 */
public final class HandlerAdmin {

  private final EventLog log;

  private HandlerAdmin(EventLog log) {
    this.log = log;
  }

  /** Returns an instance for the handlers of the given log. */
  public static HandlerAdmin of(EventLog log) {
    return new HandlerAdmin(log);
  }

  /** Returns the status of every handler that has a checkpoint, ordered by name. */
  public List<HandlerStatus> list() {
    return HandlerLog.names(log).stream()
        .flatMap(name -> new HandlerLog(log, name).status().stream())
        .toList();
  }

  /**
   * Returns the status of a handler.
   *
   * @throws IllegalArgumentException if the log has no such handler
   */
  public HandlerStatus status(String handler) {
    return new HandlerLog(log, handler)
        .status()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the log has no handler named %s; its handlers are %s"
                    .formatted(handler, list().stream().map(HandlerStatus::name).toList())));
  }

  /**
   * Requests that a stuck stream be retried without further delay. The request is stored in the
   * log, and this method does not wait for the handler to execute it.
   *
   * @return the failure that is retried
   * @throws IllegalArgumentException if there is no such handler, or the stream is not stuck
   */
  public Stuck retry(String handler, String stream) {
    return request(handler, stream, false);
  }

  /**
   * Like {@link #retry}, but omits the failed event and continues with the stream's next event.
   *
   * @return the failure whose event is skipped
   */
  public Stuck skip(String handler, String stream) {
    return request(handler, stream, true);
  }

  private Stuck request(String handler, String stream, boolean skip) {
    for (Stuck stuck : status(handler).stuck()) {
      if (stuck.key().equals(stream)) {
        new HandlerLog(log, handler)
            .request(new HandlerLog.Request(stream, stuck.position(), skip));
        return stuck;
      }
    }
    throw new IllegalArgumentException(
        "stream %s is not stuck in handler %s: the handler's status lists its stuck streams"
            .formatted(stream, handler));
  }
}
