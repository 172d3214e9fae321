package dev.trimaran.events.node.access;

import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.model.ReadBarrier;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Holds back calls after startup until the node has applied all committed entries. Until then, the
 * node may have outdated passwords and permissions, or only the defaults of a new store.
 */
final class StartupBarrier {

  /**
   * How long a call waits for the node to catch up. The timeout leaves time for an election, or for
   * applying the last entries after a restart.
   */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final ReadBarrier barrier;
  private volatile boolean passed;

  StartupBarrier(ReadBarrier barrier) {
    this.barrier = barrier;
  }

  /**
   * Blocks until the node has caught up.
   *
   * @throws StatusRuntimeException with UNAVAILABLE if the wait times out
   */
  void await() {
    if (passed) {
      return;
    }
    try {
      barrier.reached().get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      passed = true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw notCaughtUp("the node is stopping");
    } catch (TimeoutException e) {
      throw notCaughtUp("there is no leader, or the node is far behind");
    } catch (ExecutionException e) {
      throw notCaughtUp(
          String.valueOf(
              Failures.of(e.getCause() == null ? e : e.getCause()).getStatus().getDescription()));
    }
  }

  private static StatusRuntimeException notCaughtUp(String reason) {
    return Status.UNAVAILABLE
        .withDescription(
            "this node has just started and cannot authenticate clients until it has caught up ("
                + reason
                + "); try again later or use another node")
        .asRuntimeException();
  }
}
