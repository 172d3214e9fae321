package dev.trimaran.operations.backup;

import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Unreachable;
import dev.trimaran.client.retry.Retry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Continues a copy on the next node, so that it survives a rolling restart of any length. */
final class Failover {

  /** One attempt, which tries the nodes in the given order. */
  interface Attempt<T> {
    T run(ServiceConfig nodes) throws IOException, InterruptedException;
  }

  private Failover() {}

  /**
   * Repeats an attempt after transient failures, until the copy has not advanced for the timeout of
   * a request. Fails at once if no node is reachable from the start.
   *
   * @param position how far the copy has come; it never decreases
   * @param canResume whether another attempt is safe
   */
  static <T> T run(
      ServiceConfig config, LongSupplier position, BooleanSupplier canResume, Attempt<T> attempt)
      throws IOException, InterruptedException {
    List<String> nodes = new ArrayList<>(config.addresses());
    long start = position.getAsLong();
    Retry.Attempts attempts = null;
    while (true) {
      long before = position.getAsLong();
      try {
        return attempt.run(config.withAddresses(List.copyOf(nodes)));
      } catch (TrimaranException e) {
        if (attempts == null || position.getAsLong() > before) {
          attempts = Retry.BACKOFF.within(config.timeout()).start();
        }
        boolean isDown = e instanceof Unreachable && position.getAsLong() == start;
        if (isDown || !e.isTransient() || !canResume.getAsBoolean() || !attempts.pause()) {
          throw e;
        }
        // A node that is stopping or loading accepts connections, so it must not stay first.
        Collections.rotate(nodes, -1);
      }
    }
  }
}
