package dev.trimaran.server.probe;

import dev.trimaran.raft.client.etcd.AlarmMember;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.server.http.HttpReply;
import dev.trimaran.server.http.HttpRoute;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The key-value store's health probes, compatible with etcd 3.6. The readiness and health probes
 * succeed if this node can currently serve linearizable reads and has room for writes. The liveness
 * probe checks only the local node. If it depended on the cluster, an orchestrator would restart
 * healthy nodes during a network partition.
 */
public final class Health {

  private static final String OK = "";
  private static final long BRIEF_READ_MS = 500;

  private final RaftNode node;
  private final KvReader reader;
  private final Map<String, Supplier<String>> otherChecks;
  private final Supplier<String> authPending;
  private final Supplier<String> catchingUp;
  private volatile boolean draining;

  /**
   * Creates the probes.
   *
   * @param otherChecks additional readiness checks, keyed by name; each returns a failure reason,
   *     or an empty string on success
   * @param authPending returns the reason why the store rejects all requests until its root user
   *     exists, or an empty string
   * @param catchingUp returns the reason why the store holds back requests after its start, or an
   *     empty string
   */
  public Health(
      RaftNode node,
      KvReader reader,
      Map<String, Supplier<String>> otherChecks,
      Supplier<String> authPending,
      Supplier<String> catchingUp) {
    this.catchingUp = catchingUp;
    this.authPending = authPending;
    this.otherChecks = otherChecks;
    this.node = node;
    this.reader = reader;
  }

  public void drain() {
    draining = true;
  }

  /**
   * Returns the routes {@code /health}, {@code /livez} and {@code /readyz}, and a subpath for each
   * liveness and readiness check.
   */
  public Map<String, HttpRoute> routes() {
    Map<String, Supplier<CompletionStage<String>>> alive = new LinkedHashMap<>();
    alive.put("serializable_read", this::serializableRead);
    Map<String, Supplier<CompletionStage<String>>> ready = new LinkedHashMap<>();
    ready.put(
        "serving",
        () ->
            CompletableFuture.completedFuture(
                draining ? "this node is stopping" : authPending.get()));
    ready.put(
        "data_corruption", () -> holds(!reader.hasCorruptAlarm(), "alarm activated: CORRUPT"));
    ready.put(
        "serializable_read",
        () ->
            serializableRead()
                .thenApply(failure -> failure.equals(OK) ? catchingUp.get() : failure));
    ready.put("linearizable_read", this::linearizableRead);
    ready.put("non_learner", () -> holds(!isLearner(), "not supported for learner"));
    otherChecks.forEach(
        (name, check) -> ready.put(name, () -> CompletableFuture.completedFuture(check.get())));
    Map<String, HttpRoute> routes = new LinkedHashMap<>();
    routes.put("/health", this::health);
    route(routes, "/livez", alive);
    route(routes, "/readyz", ready);
    return routes;
  }

  private static void route(
      Map<String, HttpRoute> routes,
      String path,
      Map<String, Supplier<CompletionStage<String>>> checks) {
    routes.put(path, query -> runChecks(checks, query));
    checks.forEach((name, check) ->
        routes.put(path + "/" + name, query -> runChecks(Map.of(name, check), query)));
  }

  /**
   * Runs the checks. The query parameter {@code exclude=NAME} skips a check, and the query
   * parameter {@code verbose} adds the result of every check to the response.
   */
  private static CompletionStage<HttpReply> runChecks(
      Map<String, Supplier<CompletionStage<String>>> checks, String query) {
    Map<String, List<String>> parameters = parameters(query);
    List<String> excluded = parameters.getOrDefault("exclude", List.of());
    Map<String, CompletionStage<String>> outcomes = new LinkedHashMap<>();
    checks.forEach((name, check) -> {
      if (!excluded.contains(name)) {
        outcomes.put(name, check.get());
      }
    });
    CompletionStage<List<String>> lines = CompletableFuture.completedFuture(new ArrayList<>());
    for (Map.Entry<String, CompletionStage<String>> outcome : outcomes.entrySet()) {
      lines =
          lines.thenCombine(
              outcome.getValue(),
              (all, failure) -> {
                all.add(
                    failure.equals(OK)
                        ? "[+]" + outcome.getKey() + " ok\n"
                        : "[-]" + outcome.getKey() + " failed: " + failure + "\n");
                return all;
              });
    }
    boolean isVerbose = parameters.containsKey("verbose");
    return lines.thenApply(all -> {
      String text = String.join("", all);
      if (all.stream().anyMatch(line -> line.startsWith("[-]"))) {
        return HttpReply.text(503, text);
      }
      return HttpReply.text(200, (isVerbose ? text : "") + "ok\n");
    });
  }

  /**
   * Serves {@code /health}. The query parameter {@code exclude=NAME} ignores an alarm, such as
   * NOSPACE. With {@code serializable=true}, only this node is checked and the cluster is not
   * contacted.
   */
  private CompletionStage<HttpReply> health(String query) {
    Map<String, List<String>> parameters = parameters(query);
    List<String> excluded = parameters.getOrDefault("exclude", List.of());
    for (AlarmMember alarm : reader.alarms()) {
      if (!excluded.contains(alarm.getAlarm().name())) {
        return CompletableFuture.completedFuture(unhealthy("ALARM " + alarm.getAlarm()));
      }
    }
    if (!authPending.get().equals(OK)) {
      return CompletableFuture.completedFuture(unhealthy("NO ROOT USER"));
    }
    if (node.isDiskFull()) {
      return CompletableFuture.completedFuture(unhealthy("DISK FULL"));
    }
    boolean localOnly =
        parameters.getOrDefault("serializable", List.of("")).getFirst().equals("true");
    if (!localOnly && node.view().leader() == null) {
      return CompletableFuture.completedFuture(unhealthy("RAFT NO LEADER"));
    }
    return (localOnly ? serializableRead() : linearizableRead())
        .thenApply(failure ->
            failure.equals(OK)
                ? HttpReply.json(200, "{\"health\":\"true\"}")
                : unhealthy("RANGE ERROR:" + failure));
  }

  static HttpReply unhealthy(String reason) {
    return HttpReply.json(503, "{\"health\":\"false\",\"reason\":\"" + reason + "\"}");
  }

  private static Map<String, List<String>> parameters(String query) {
    return new QueryStringDecoder(query, false).parameters();
  }

  // ---- checks; each returns a failure reason, or an empty string on success

  private static CompletionStage<String> holds(boolean holds, String failure) {
    return CompletableFuture.completedFuture(holds ? OK : failure);
  }

  private CompletionStage<String> serializableRead() {
    return holds(!node.stopped().isDone(), "etcdserver: server stopped");
  }

  private boolean isLearner() {
    return node.view().configuration().learners().contains(node.view().self());
  }

  /**
   * Performs a linearizable read. A node that is known not to be ready may be far behind, and waits
   * only briefly, so that the prober gets the reason instead of a timeout.
   */
  private CompletionStage<String> linearizableRead() {
    if (node.view().leader() == null) {
      return holds(false, "etcdserver: no leader");
    }
    CompletableFuture<Long> read = node.readIndex();
    boolean mayBeBehind = node.isDiskFull() || !catchingUp.get().equals(OK);
    return (mayBeBehind ? read.orTimeout(BRIEF_READ_MS, TimeUnit.MILLISECONDS) : read)
        .handle((result, failure) -> failure == null ? OK : "etcdserver: request timed out");
  }
}
