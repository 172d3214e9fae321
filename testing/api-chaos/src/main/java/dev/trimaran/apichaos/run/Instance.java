package dev.trimaran.apichaos.run;

import dev.trimaran.apichaos.application.Launch;
import dev.trimaran.apichaos.history.Action;
import dev.trimaran.apichaos.history.Operation;
import dev.trimaran.apichaos.network.FaultProxy;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.chaos.process.run.OutageMeter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** One of the three applications, across its restarts. */
final class Instance {

  /** An application has recovered from a fault when each of these actions has succeeded again. */
  private static final List<Action> PROGRESS =
      List.of(
          Action.INCREMENT, Action.WATCHED, Action.FENCED_PUT, Action.CACHE_PUT, Action.CACHE_GET);

  final Launch launch;
  final ServerProcess process;
  final FaultProxy proxy;
  final OutageMeter meter = new OutageMeter();
  private final Map<Action, Long> lastSuccess = new ConcurrentHashMap<>();

  Instance(Launch launch, ServerProcess process, FaultProxy proxy) {
    this.launch = launch;
    this.process = process;
    this.proxy = proxy;
  }

  void observe(Operation operation) {
    if (!operation.process().startsWith(launch.name()) || !operation.succeeded()) {
      return;
    }
    if (operation.action() == Action.INCREMENT) {
      meter.recordAcknowledgment(operation.invoked(), operation.completed());
    }
    // The application must hold its own lock again, so that the next fault can take that lock away.
    if (operation.action() != Action.FENCED_PUT
        || (operation.key().equals(launch.name()) && operation.result() != 0)) {
      lastSuccess.put(operation.action(), operation.invoked());
    }
  }

  /** Waits until the application uses all features successfully. */
  void awaitProgress(ClusterUnderTest cluster, long sinceNanos) throws InterruptedException {
    for (Action action : PROGRESS) {
      cluster.await(
          launch.name() + " records a successful " + action,
          () -> lastSuccess.getOrDefault(action, sinceNanos) > sinceNanos);
    }
  }
}
