package dev.trimaran.events.toolkit.process;

import java.util.List;

/**
 * The checkpoint shared by the workers of one process definition. A step is the stored record of
 * the actions that a process chose for one input.
 *
 * @param owner the id of the active worker, or an empty string if there is none
 * @param position the position of the next event to read
 * @param deadlinesFrom the position from which steps must be read to recover all pending deadlines
 * @param undoneFrom the position from which steps may contain commands that have not been executed
 */
record ProcessProgress(
    String owner, long position, long deadlinesFrom, long undoneFrom, List<Stuck> stuck) {

  static final ProcessProgress START = new ProcessProgress("", 0, 0, 0, List.of());

  ProcessProgress withOwner(String newOwner) {
    return new ProcessProgress(newOwner, position, deadlinesFrom, undoneFrom, stuck);
  }
}
