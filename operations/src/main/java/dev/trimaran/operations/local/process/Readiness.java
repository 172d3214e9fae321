package dev.trimaran.operations.local.process;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.RequestErrors;
import dev.trimaran.client.transport.HttpConnection;
import dev.trimaran.client.transport.TransportErrors;
import dev.trimaran.operations.connection.kv.EndpointStatus;
import dev.trimaran.operations.connection.kv.KvConnection;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.operations.member.WaitLimit;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Waits until every node of a local cluster is ready. A node is ready when its key-value store and
 * event store answer linearizable reads and it has received its share of the cache data. This class
 * does not wait for nodes that are leaving the cache cluster or have been removed, and it is not an
 * error if they exit.
 */
public final class Readiness {

  private static final String PROBE_KEY = "health";
  private static final String READY_PATH = "/health/ready";
  private static final String STORE_PATH = "/readyz/linearizable_read";
  private static final String TLS_HINT =
      "; if it uses TLS, specify the certificate to trust with --tls-ca";
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(1);

  /** The first TLS handshake of two new JVMs can take seconds on a busy machine. */
  private static final Duration TLS_ATTEMPT_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** The name and term of the node that reports itself as leader. */
  public record Leader(String name, long term) {}

  private final WritableDirectory cluster;
  private final Layout layout;
  private final Map<Member, Process> started;
  private final Credentials store;
  private final Credentials events;
  private volatile boolean hasSeenExit;

  /**
   * Creates a readiness check.
   *
   * @param started the newly started processes; waiting fails if one of them exits
   */
  public Readiness(WritableDirectory cluster, Layout layout, Map<Member, Process> started) {
    this.cluster = cluster;
    this.layout = layout;
    this.started = started;
    this.store = cluster.credentials(Service.KV);
    this.events = cluster.credentials(Service.EVENTS).withoutLogin();
  }

  /**
   * Waits up to {@code limit} and returns the leader. On failure, the error names the node that is
   * not ready and the reason.
   */
  public Leader await(WaitLimit limit) throws InterruptedException, IOException {
    Map<Member, WaitLimit.Wait> attempts = new LinkedHashMap<>();
    layout.members().forEach(member -> attempts.put(member, limit.start(POLL_INTERVAL)));
    WaitLimit.Wait own = limit.start(POLL_INTERVAL);
    // Polling takes processor time from the starting nodes, so poll only one until it has started.
    Member first = layout.raftMembers().getFirst();
    await(first, first.client(), store, "/version", own);
    awaitAll(attempts, this::awaitStore);
    awaitAll(attempts, this::awaitOtherRoles);
    return awaitLeader(
        layout.raftMembers().stream().map(member -> Probe.of(member, store)).toList(), own);
  }

  private interface Wait {
    void run(Member member, WaitLimit.Wait attempts) throws InterruptedException, IOException;
  }

  /** Waits for the nodes concurrently, because each node's first request of a kind is slow. */
  private static void awaitAll(Map<Member, WaitLimit.Wait> members, Wait wait)
      throws InterruptedException, IOException {
    ExecutorService threads =
        Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory());
    try {
      List<Future<Member>> waits = new ArrayList<>();
      members.forEach((member, attempts) ->
          waits.add(
              threads.submit(() -> {
                wait.run(member, attempts);
                return member;
              })));
      for (Future<Member> each : waits) {
        each.get();
      }
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case IOException failure -> throw failure;
        case RuntimeException failure -> throw failure;
        case null, default -> throw new IllegalStateException("a readiness probe failed", e);
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private void awaitStore(Member member, WaitLimit.Wait attempts)
      throws InterruptedException, IOException {
    if (layout.raftMembers().contains(member)) {
      await(member, member.client(), store, STORE_PATH, attempts);
      awaitRead(Probe.of(member, store), attempts);
    }
  }

  private void awaitOtherRoles(Member member, WaitLimit.Wait attempts)
      throws InterruptedException, IOException {
    if (member.eventsPort() != 0) {
      await(member, member.events(), events, READY_PATH, attempts);
    }
    if (member.cachePort() != 0 && !cluster.isLeaving(member)) {
      // The probe is on the store's port, so it needs no credentials of the cache.
      String path = member.isAdded() ? "/readyz" : "/readyz/cache";
      await(member, member.client(), store, path, attempts);
    }
  }

  /** Returns whether {@link #await} has failed because a started node exited. */
  public boolean hasSeenExit() {
    return hasSeenExit;
  }

  private static Duration attemptTimeout(Credentials credentials) {
    return credentials.usesTls() ? TLS_ATTEMPT_TIMEOUT : ATTEMPT_TIMEOUT;
  }

  /** A member, with a connection to only that member. */
  private record Probe(Member member, KvConnection connection) {

    static Probe of(Member member, Credentials credentials) {
      var config =
          new ServiceConfig(List.of(member.client()), credentials, attemptTimeout(credentials));
      return new Probe(member, new KvConnection(config));
    }

    EndpointStatus status() {
      try (KvClient client = connection.openRequiringLeader()) {
        return EndpointStatus.of(client.status());
      }
    }

    boolean isLearner() {
      return status() instanceof EndpointStatus.Answer(var answer) && answer.getIsLearner();
    }
  }

  private void awaitRead(Probe probe, WaitLimit.Wait attempts)
      throws InterruptedException, IOException {
    while (!cluster.isRemoved(probe.member())) {
      try (KvClient client = probe.connection().openRequiringLeader()) {
        KvClient.join(client.get(PROBE_KEY));
        return;
      } catch (KvException e) {
        if (e.kind() == KvException.Kind.DENIED) {
          return; // A node checks permissions only once it is up to date.
        }
        if (probe.isLearner()) {
          return; // A learner serves no linearizable reads.
        }
        checkAndSleep(probe.member(), RequestErrors.reason(e), attempts);
      }
    }
  }

  /** Sends GET requests for {@code path} until one succeeds. */
  private void await(
      Member member, String endpoint, Credentials credentials, String path, WaitLimit.Wait attempts)
      throws InterruptedException, IOException {
    var http = new HttpConnection(endpoint, credentials, attemptTimeout(credentials));
    while (!cluster.isRemoved(member)) {
      String reason;
      try {
        HttpConnection.Response response = http.get(path);
        if (response.statusCode() < 300) {
          return;
        }
        reason =
            (http.address(path) + " returned " + response.statusCode() + " " + response.body())
                .strip();
      } catch (IOException e) {
        reason =
            http.address(path)
                + ": "
                + Failures.reason(e)
                + (path.equals(READY_PATH) && mayUseTls(e) ? TLS_HINT : "");
      }
      checkAndSleep(member, reason, attempts);
    }
  }

  /**
   * Returns whether the failure suggests that the node uses TLS although the CLI connected in
   * plaintext. The CLI sees only the node's flags, so it cannot tell if a configuration file or an
   * environment variable has enabled TLS.
   */
  private boolean mayUseTls(IOException failure) {
    return !events.usesTls() && TransportErrors.isHangUp(failure);
  }

  /** Waits until a member reports itself as the leader. */
  private Leader awaitLeader(List<Probe> probes, WaitLimit.Wait attempts)
      throws InterruptedException, IOException {
    while (true) {
      for (Probe probe : probes) {
        EndpointStatus status = probe.status();
        OptionalLong term = StoreLeader.term(probe.member(), status, store, attemptTimeout(store));
        if (term.isPresent()) {
          return new Leader(probe.member().name(), term.getAsLong());
        }
        if (status instanceof EndpointStatus.NoAnswer(KvException e)
            && !cluster.isRemoved(probe.member())) {
          checkAndSleep(probe.member(), RequestErrors.reason(e), attempts);
        }
      }
      checkAndSleep(layout.members().getFirst(), "no leader", attempts);
    }
  }

  private void requireRunning() throws IOException {
    for (Map.Entry<Member, Process> entry : started.entrySet()) {
      Member node = entry.getKey();
      if (!entry.getValue().isAlive() && !cluster.isLeaving(node) && !cluster.isRemoved(node)) {
        hasSeenExit = true;
        throw nodeExitedError(cluster, node, entry.getValue());
      }
    }
  }

  private void checkAndSleep(Member member, String reason, WaitLimit.Wait attempts)
      throws InterruptedException, IOException {
    requireRunning();
    if (!attempts.pause()) {
      throw TrimaranException.failed(
          "NOT_SERVING",
          member.name() + " is not ready yet: " + reason,
          "the nodes are still running; check trimaran ps and trimaran logs "
              + member.name()
              + ", or increase --timeout");
    }
  }

  /** Returns the error for a node that has exited, including the end of its log. */
  public static TrimaranException nodeExitedError(
      WritableDirectory cluster, Member member, Process process) throws IOException {
    return TrimaranException.failed(
        "NODE_EXITED",
        String.format(
            Locale.ROOT,
            "%s exited with code %d:\n%s",
            member.name(),
            process.exitValue(),
            logTail(cluster, member)),
        "see the full log in " + cluster.log(member));
  }

  private static String logTail(WritableDirectory cluster, Member member) throws IOException {
    List<String> lines = cluster.logLines(member);
    return String.join("\n", lines.subList(Math.max(0, lines.size() - 8), lines.size()))
        .indent(4)
        .stripTrailing();
  }
}
