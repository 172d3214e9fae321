package dev.trimaran.events.toolkit.postgres;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Passes each append's wait for the log's lock to the application's listeners. */
final class LockWaits {

  private static final System.Logger LOG = System.getLogger(PostgresEventLog.class.getName());

  private final List<Consumer<Duration>> listeners = new CopyOnWriteArrayList<>();

  void add(Consumer<Duration> listener) {
    listeners.add(Objects.requireNonNull(listener, "listener"));
  }

  void report(long nanos) {
    for (Consumer<Duration> listener : listeners) {
      try {
        listener.accept(Duration.ofNanos(nanos));
      } catch (RuntimeException e) {
        LOG.log(System.Logger.Level.WARNING, "a listener of lock waits threw an exception", e);
      }
    }
  }
}
