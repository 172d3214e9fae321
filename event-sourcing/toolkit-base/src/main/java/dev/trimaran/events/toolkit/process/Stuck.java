package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.worker.FailureText;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import java.util.Comparator;
import java.util.List;

/**
 * A process (an instance of a process manager) that failed to handle an event or another {@link
 * Input}. The process is suspended until it is {@linkplain ProcessWorker#retry retried}. Other
 * processes are not affected, except that later deadlines wait for an event that cannot be read.
 *
 * <p>For an event handler or a projection, this record describes a stuck stream, and the key is its
 * name.
 *
 * @param key the id of the process. If the failure occurred while an event was being read, the
 *     process is unknown. The key is then {@code stream:} followed by the name of the event's
 *     stream
 * @param position the log position of the first event that is waiting to be delivered
 * @param reason a description of the failure
 */
public record Stuck(String key, long position, String reason) {

  /**
   * Returns the keys whose next input has failed. Events that hold deadlines come first, and say
   * so.
   */
  static List<Stuck> explained(List<StoredBacklog> backlogs) {
    return backlogs.stream()
        .filter(each -> each.reason() != null)
        .sorted(Comparator.comparingLong(StoredBacklog::holdsAfterUs))
        .map(each ->
            new Stuck(each.key(), each.position(), each.reason() + FailureText.consequence(each)))
        .toList();
  }
}
