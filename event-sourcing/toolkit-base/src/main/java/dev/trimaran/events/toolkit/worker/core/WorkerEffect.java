package dev.trimaran.events.toolkit.worker.core;

/** A request of the {@link WorkerCore} to its shell. */
public sealed interface WorkerEffect
    permits WorkerEffect.Start, WorkerEffect.Cancel, WorkerEffect.TimeOut, Notice {

  /** Runs a task, and reports its result as {@link WorkerInput.Done}. */
  record Start(long id, Task task) implements WorkerEffect {}

  /** Interrupts a task, whose result does not count. */
  record Cancel(long id) implements WorkerEffect {}

  /** Interrupts a task and starts it again. This time, its current input fails without a call. */
  record TimeOut(Activity activity) implements WorkerEffect {}
}
