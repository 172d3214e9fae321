package dev.trimaran.chaos.process.events;

import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.chaos.process.workload.OutageMeter;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;

/**
 * Injects two faults in alternation. The first fault kills the leader. The second kills a follower
 * and deletes its data, so that the follower must rejoin the cluster. After each fault, the
 * injector waits until appends are acknowledged again and the affected server is ready.
 */
final class EventFaultInjector implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
  private static final long POLL_MILLIS = 50;
  private static final int NO_CONTENT = 204;
  private static final String[] REJOIN = {"--initial-cluster-state", "rejoin"};

  private final ClusterUnderTest cluster;
  private final OutageMeter meter;
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(Duration.ofSeconds(1))
          .build();
  private int faultCount;
  private int wiped;

  EventFaultInjector(ClusterUnderTest cluster, OutageMeter meter) {
    this.cluster = cluster;
    this.meter = meter;
  }

  int leadersKilled() {
    return faultCount - wiped;
  }

  int wiped() {
    return wiped;
  }

  void injectFault() throws IOException, InterruptedException {
    faultCount++;
    ServerProcess leader = awaitLeader();
    if (faultCount % 2 == 1) {
      kill(leader);
      leader.start();
      awaitReady(leader);
      return;
    }
    wiped++;
    ServerProcess victim =
        cluster.servers().stream().filter(each -> each != leader).toList().get(wiped % 2);
    kill(victim);
    cluster.wipe(victim);
    victim.start(REJOIN);
    awaitReady(victim);
  }

  private void kill(ServerProcess victim) throws InterruptedException {
    long signalled = System.nanoTime();
    victim.signalKill();
    victim.awaitExit();
    meter.faultInjected(signalled, System.nanoTime());
    awaitService("killing " + victim.member().name());
  }

  private void awaitService(String after) throws InterruptedException {
    if (!meter.awaitService(TIMEOUT)) {
      throw new UnavailableException(
          "no append was acknowledged within " + TIMEOUT.toSeconds() + " s after " + after);
    }
  }

  /** Kills all servers at the same time and restarts them. */
  void killAll() throws InterruptedException {
    long signalled = System.nanoTime();
    cluster.servers().forEach(ServerProcess::signalKill);
    cluster.servers().forEach(ServerProcess::awaitExit);
    meter.faultInjected(signalled, System.nanoTime());
    for (ServerProcess server : cluster.servers()) {
      server.start(REJOIN); // The flag is ignored by a server that still has its data.
    }
    awaitService("killing all nodes");
    awaitReady();
  }

  void awaitReady() throws InterruptedException {
    for (ServerProcess server : cluster.servers()) {
      awaitReady(server);
    }
  }

  private void awaitReady(ServerProcess server) throws InterruptedException {
    String name = server.member().name();
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!isReady(server)) {
      if (!server.isAlive()) {
        throw new UnavailableException(name + " exited unexpectedly:\n" + cluster.tail(server));
      }
      if (System.nanoTime() - deadline > 0) {
        throw new UnavailableException(
            name
                + " is not serving events after "
                + TIMEOUT.toSeconds()
                + " s:\n"
                + cluster.tail(server));
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private boolean isReady(ServerProcess server) throws InterruptedException {
    URI uri = URI.create("http://" + server.member().events() + "/health/ready");
    try {
      return http.send(
                  HttpRequest.newBuilder(uri).timeout(PROBE_TIMEOUT).build(),
                  HttpResponse.BodyHandlers.discarding())
              .statusCode()
          == NO_CONTENT;
    } catch (IOException _) {
      return false; // The server is not listening yet.
    }
  }

  private ServerProcess awaitLeader() throws InterruptedException {
    List<String> seeds = seeds(cluster);
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (System.nanoTime() - deadline < 0) {
      String leader = Connection.discover(seeds, Connection.Preference.LEADER);
      if (leader != null) {
        return cluster.servers().get(seeds.indexOf(leader));
      }
      Thread.sleep(POLL_MILLIS);
    }
    throw new UnavailableException("there is no leader after " + TIMEOUT.toSeconds() + " s");
  }

  static List<String> seeds(ClusterUnderTest cluster) {
    return cluster.servers().stream().map(server -> server.member().events()).toList();
  }

  @Override
  public void close() {
    http.close();
  }
}
