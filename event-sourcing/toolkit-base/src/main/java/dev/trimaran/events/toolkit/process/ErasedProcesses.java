package dev.trimaran.events.toolkit.process;

import java.util.List;

/**
 * The result of {@link WorkerAdmin#erase} or {@link WorkerAdmin#eraseEnded}. Each list is limited
 * to its first 1,000 entries.
 *
 * @param erased the number of processes that this call has erased
 * @param unfinished the IDs of the ended processes that were not erased, because they may have
 *     unfinished commands
 * @param dropped a description of each deadline and command that the erasure has dropped. A command
 *     may have been executed since the worker's last checkpoint
 */
public record ErasedProcesses(long erased, List<String> unfinished, List<String> dropped) {

  public ErasedProcesses {
    unfinished = List.copyOf(unfinished);
    dropped = List.copyOf(dropped);
  }
}
