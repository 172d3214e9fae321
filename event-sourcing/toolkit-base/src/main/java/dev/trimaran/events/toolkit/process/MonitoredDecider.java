package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.ExceptionOrigin;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Runs a decider under the call timeout, and distinguishes its exceptions from those of the log.
 */
record MonitoredDecider<C, S, E>(Decider<C, S, E> decider, CallMonitor monitor)
    implements Decider<C, S, E> {

  /** Wraps anything that the application's code has thrown. */
  static final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean isFromDecide;

    Failure(Throwable thrown, boolean isFromDecide) {
      super(null, thrown, false, false);
      this.isFromDecide = isFromDecide;
    }

    Throwable thrown() {
      return Objects.requireNonNull(getCause());
    }

    /** Returns whether a command's decider has rejected the command deliberately. */
    boolean isRejection(Object command) {
      return isFromDecide
          && thrown() instanceof RuntimeException e
          && ExceptionOrigin.isDeliberate(e, command.getClass());
    }
  }

  @Override
  public S initial() {
    return run(decider::initial, false);
  }

  @Override
  public List<E> decide(C command, S state) {
    return run(() -> decider.decide(command, state), true);
  }

  @Override
  public S evolve(S state, E event) {
    return run(() -> decider.evolve(state, event), false);
  }

  private <T> T run(Supplier<T> code, boolean isDecide) {
    return monitor.run(() -> {
      try {
        return code.get();
      } catch (Throwable e) {
        throw new Failure(e, isDecide);
      }
    });
  }
}
