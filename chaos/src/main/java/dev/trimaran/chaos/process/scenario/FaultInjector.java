package dev.trimaran.chaos.process.scenario;

import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.chaos.process.workload.Load;
import dev.trimaran.chaos.process.workload.OutageMeter;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * Injects faults into servers and waits until the cluster and the affected server have recovered.
 */
final class FaultInjector {

  /** The longest acceptable outage. A longer outage fails the run. */
  static final Duration MAX_OUTAGE = Duration.ofSeconds(30);

  private static final int STORM_GAP_MILLIS = 1_500;
  private static final int STORM_DOWNTIME_MILLIS = 300;
  private static final Duration PAUSE = Duration.ofSeconds(5);
  private static final Duration READ_BEFORE_RESUME = Duration.ofSeconds(1);

  private final ClusterUnderTest cluster;
  private final Load load;
  private final OutageMeter meter;
  private final Duration down;
  private final SplittableRandom random;
  private int faults;

  /**
   * Creates an injector.
   *
   * @param plan supplies the downtime of killed servers and the seed
   */
  FaultInjector(ClusterUnderTest cluster, Load load, OutageMeter meter, RunPlan plan) {
    this.cluster = cluster;
    this.load = load;
    this.meter = meter;
    this.down = plan.down();
    this.random = new SplittableRandom(plan.seed());
  }

  /** Returns the number of injected faults, excluding the final crash of all servers. */
  int faults() {
    return faults;
  }

  void injectFault(Scenario scenario) throws InterruptedException {
    requireAllAlive();
    switch (scenario) {
      case KILL_LEADER -> killOne(cluster.awaitLeader(MAX_OUTAGE));
      case KILL_RANDOM -> killOne(pick(cluster.servers()));
      case KILL_STORM -> storm();
      case PAUSE_LEADER -> pauseOne(cluster.awaitLeader(MAX_OUTAGE));
    }
  }

  private ServerProcess pick(List<ServerProcess> servers) {
    return servers.get(random.nextInt(servers.size()));
  }

  private void killOne(ServerProcess victim) throws InterruptedException {
    faults++;
    kill(List.of(victim));
    if (cluster.servers().size() > 2) {
      requireService();
    }
    Thread.sleep(down);
    victim.start();
    cluster.awaitAnswer(victim, MAX_OUTAGE);
    requireService();
  }

  private void storm() throws InterruptedException {
    int nodes = cluster.servers().size();
    int kills = nodes + random.nextInt(nodes + 1);
    for (int i = 0; i < kills; i++) {
      ServerProcess victim = pick(cluster.servers());
      if (victim.isAlive()) {
        faults++;
        kill(List.of(victim));
      }
      Thread.sleep(random.nextInt(STORM_DOWNTIME_MILLIS));
      if (random.nextBoolean()) {
        victim.start();
      }
      Thread.sleep(random.nextInt(STORM_GAP_MILLIS));
    }
    for (ServerProcess server : cluster.servers()) {
      if (!server.isAlive()) {
        server.start();
      }
    }
    cluster.awaitAll(MAX_OUTAGE);
    requireService();
  }

  private void pauseOne(ServerProcess victim) throws InterruptedException {
    faults++;
    long signalled = System.nanoTime();
    victim.pause();
    meter.faultInjected(signalled, System.nanoTime());
    Thread.sleep(PAUSE.minus(READ_BEFORE_RESUME));
    String endpoint = victim.member().endpoint();
    CompletableFuture<Void> waiting = load.readAll(endpoint);
    Thread.sleep(READ_BEFORE_RESUME);
    victim.resume();
    CompletableFuture<Void> onReturn = load.readAll(endpoint);
    CompletableFuture.allOf(waiting, onReturn).join();
    requireService();
  }

  /** Kills all servers at the same time and restarts them. */
  void killAll(boolean wipe) throws InterruptedException, IOException {
    requireAllAlive();
    kill(cluster.servers());
    for (ServerProcess server : cluster.servers()) {
      if (wipe) {
        cluster.wipe(server);
      }
      server.start();
    }
    requireService();
    cluster.awaitAll(MAX_OUTAGE);
  }

  private void kill(List<ServerProcess> victims) {
    long signalled = System.nanoTime();
    victims.forEach(ServerProcess::signalKill);
    victims.forEach(ServerProcess::awaitExit);
    meter.faultInjected(signalled, System.nanoTime());
  }

  private void requireService() throws InterruptedException {
    if (!meter.awaitService(MAX_OUTAGE)) {
      throw new UnavailableException(
          "no write was acknowledged for " + MAX_OUTAGE.toSeconds() + " s after a fault");
    }
  }

  private void requireAllAlive() {
    for (ServerProcess server : cluster.servers()) {
      if (!server.isAlive()) {
        throw new UnavailableException(
            server.member().name() + " exited unexpectedly:\n" + cluster.tail(server));
      }
    }
  }
}
