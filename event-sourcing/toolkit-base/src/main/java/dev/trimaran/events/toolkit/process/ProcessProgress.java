package dev.trimaran.events.toolkit.process;

import java.util.List;

/**
 * The checkpoint shared by the workers that run one process manager. Only one of those workers is
 * active at a time. The checkpoint tells the next active worker where to resume reading events and
 * {@link ProcessStep} records. Each such record (a step) lists the commands and deadlines of one
 * decision.
 *
 * @param owner the id of the active worker, or an empty string if there is none
 * @param position the log position of the next event to read
 * @param deadlinesFrom the log position from which steps must be read to recover all pending
 *     deadlines
 * @param undoneFrom a log position; steps at or after it may contain commands that have not been
 *     executed yet
 */
record ProcessProgress(
    String owner, long position, long deadlinesFrom, long undoneFrom, List<Stuck> stuck) {

  /** Returns progress that consists of a position only, like that of an event handler. */
  static ProcessProgress at(long position) {
    return new ProcessProgress("", position, 0, 0, List.of());
  }

  ProcessProgress withOwner(String newOwner) {
    return new ProcessProgress(newOwner, position, deadlinesFrom, undoneFrom, stuck);
  }
}
