package dev.trimaran.events.toolkit.decider;

/** Observes the commands of an event store and of its process managers, for metrics. */
@FunctionalInterface
public interface CommandListener {

  /**
   * Called on the command's thread when the command has ended. An exception from this method is
   * logged.
   */
  void handled(CommandReport report);
}
