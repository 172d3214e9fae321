package dev.trimaran.events.toolkit.worker.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a worker's lag that is known without reading events.
 *
 * @param coverage the coverage of the slowest partition
 * @param ranges the number of ranges behind the checkpoint whose events wait without being stuck
 * @param backlogFrom the first position of any backlog, or {@link Settings#NEVER}
 * @param overdue the number of deadlines that are due, including running and held deadlines
 * @param dueUs when the earliest deadline is due, or {@link Settings#NEVER}
 */
public record Remaining(Coverage coverage, int ranges, long backlogFrom, long overdue, long dueUs) {

  /** Returns the remaining work without any deadlines. */
  public static Remaining of(
      Coverage coverage, List<StoredBacklog> backlogs, @Nullable Waiting waiting) {
    int resuming = (int) backlogs.stream().filter(each -> each.reason() == null).count();
    long from = backlogs.stream().mapToLong(StoredBacklog::position).min().orElse(Settings.NEVER);
    return new Remaining(
        coverage, waiting == null ? resuming : resuming + 1, from, 0, Settings.NEVER);
  }

  public Remaining withDeadlines(long count, long earliestUs) {
    return new Remaining(coverage, ranges, backlogFrom, count, earliestUs);
  }

  public Remaining withBacklogFrom(long position) {
    return new Remaining(coverage, ranges, position, overdue, dueUs);
  }
}
