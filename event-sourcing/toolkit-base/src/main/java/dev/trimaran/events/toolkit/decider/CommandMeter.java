package dev.trimaran.events.toolkit.decider;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the report of one command. */
final class CommandMeter {

  private static final System.Logger LOG = System.getLogger(CommandListener.class.getName());

  private final List<CommandListener> listeners;
  private final Class<?> type;
  private final long beganNanos = System.nanoTime();
  private CommandReport.Outcome outcome = CommandReport.Outcome.FAILED;
  private int conflicts;

  CommandMeter(List<CommandListener> listeners, @Nullable Object command) {
    this.listeners = listeners;
    // An enum constant with a body has a class of its own.
    this.type =
        switch (command) {
          case null -> Void.class;
          case Enum<?> constant -> constant.getDeclaringClass();
          default -> command.getClass();
        };
  }

  void conflicted() {
    conflicts++;
  }

  void ended(CommandReport.Outcome result) {
    outcome = result;
  }

  void deciderThrew(@Nullable Throwable thrown) {
    if (!listeners.isEmpty()
        && thrown instanceof RuntimeException e
        && ExceptionOrigin.isDeliberate(e, type)) {
      outcome = CommandReport.Outcome.REJECTED;
    }
  }

  void report(long replayedEvents) {
    for (CommandListener listener : listeners) {
      try {
        listener.handled(
            new CommandReport(
                type,
                outcome,
                Duration.ofNanos(System.nanoTime() - beganNanos),
                conflicts,
                replayedEvents));
      } catch (RuntimeException e) {
        // The command may be stored, so it must not appear to have failed.
        LOG.log(System.Logger.Level.WARNING, "a listener of commands threw an exception", e);
      }
    }
  }
}
