package dev.trimaran.io;

/** Inspects the threads of the code under test. */
public final class Threads {

  private Threads() {}

  /** Whether a thread with that name is waiting, with or without a timeout. */
  public static boolean isParked(String name) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals(name))
        .anyMatch(thread ->
            thread.getState() == Thread.State.WAITING
                || thread.getState() == Thread.State.TIMED_WAITING);
  }
}
