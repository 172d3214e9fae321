package dev.trimaran.cli.status;

import dev.trimaran.cli.cache.CacheStatus;
import dev.trimaran.cli.cache.RingHealth;
import dev.trimaran.cli.connection.Selection;
import dev.trimaran.cli.output.Table;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Denied;
import dev.trimaran.operations.connection.cache.CacheConnection;
import dev.trimaran.operations.text.ByteSize;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The status of each cache node of a local cluster. For a node that cannot be queried, the report
 * contains the error instead.
 */
record CacheStatusReport(List<Outcome> outcomes) {

  /** The result of querying one cache node. */
  sealed interface Outcome {}

  /** A successful query. */
  record Answer(CacheStatus status) implements Outcome {}

  /** A failed query. */
  record NoAnswer(String endpoint, TrimaranException reason) implements Outcome {}

  /** Queries all endpoints concurrently. */
  static CacheStatusReport of(List<String> endpoints, Selection cache) {
    List<CompletableFuture<Outcome>> pending =
        endpoints.stream()
            .map(endpoint -> {
              CacheConnection node = new CacheConnection(cache.config(), 0).forNode(endpoint);
              return CompletableFuture.supplyAsync(
                  () -> fetch(endpoint, node), Thread::startVirtualThread);
            })
            .toList();
    return new CacheStatusReport(pending.stream().map(CompletableFuture::join).toList());
  }

  private static Outcome fetch(String endpoint, CacheConnection node) {
    try {
      return new Answer(CacheStatus.fetch(endpoint, node));
    } catch (TrimaranException e) {
      return new NoAnswer(endpoint, e);
    }
  }

  private List<CacheStatus> statuses() {
    return outcomes.stream()
        .filter(Answer.class::isInstance)
        .map(outcome -> ((Answer) outcome).status())
        .toList();
  }

  /**
   * Returns the health of the cache cluster, as seen by the node with the newest ownership table
   * (the table that assigns shards to nodes).
   */
  private Optional<RingHealth> ring() {
    return statuses().stream()
        .flatMap(status -> status.inRing().stream())
        .max(Comparator.comparingLong(CacheStatus.InRing::tableVersion))
        .map(CacheStatus.InRing::health);
  }

  /**
   * Adds the report's fields for JSON and YAML output to {@code into}. The field {@code caches}
   * describes all nodes, and the field {@code cache} describes the first node that responded.
   */
  void describe(Map<String, Object> into) {
    if (!outcomes.isEmpty()) {
      into.put(
          "cache", statuses().isEmpty() ? data(outcomes.getFirst()) : statuses().getFirst().data());
      into.put("caches", outcomes.stream().map(CacheStatusReport::data).toList());
      ring().ifPresent(health -> into.put("ring", health.data()));
    }
  }

  private static Map<String, Object> data(Outcome outcome) {
    return switch (outcome) {
      case Answer(CacheStatus status) -> status.data();
      case NoAnswer(String endpoint, TrimaranException reason) ->
          Map.of("endpoint", endpoint, "unreachable", reason.message());
    };
  }

  /** Returns the errors of the failed queries. */
  List<TrimaranException> errors() {
    return outcomes.stream()
        .filter(NoAnswer.class::isInstance)
        .map(outcome -> ((NoAnswer) outcome).reason())
        .toList();
  }

  /** Prints the report as text. */
  void print(PrintStream out) {
    if (outcomes.isEmpty()) {
      return;
    }
    List<String> titles =
        new ArrayList<>(
            List.of(
                "CACHE",
                "KEYS",
                "MEMORY",
                "LIMIT",
                "CLIENTS",
                "OPS/S",
                "HITS",
                "EXPIRY LAG",
                "LOGGED"));
    if (ring().isPresent()) {
      titles.addAll(List.of("PRIMARY OF", "HOLDS", "NODE"));
    }
    Table table = new Table(titles.toArray(String[]::new));
    for (Outcome outcome : outcomes) {
      List<Object> cells = cells(outcome);
      cells.addAll(Collections.nCopies(titles.size() - cells.size(), ""));
      table.row(cells.toArray());
    }
    out.println();
    table.print(out);
    ring().ifPresent(health -> health.print(out));
    statuses().stream()
        .flatMap(status -> status.warnings().stream())
        .distinct()
        .forEach(warning -> out.println("warning: " + warning));
  }

  private static List<Object> cells(Outcome outcome) {
    List<Object> cells = new ArrayList<>();
    switch (outcome) {
      case Answer(CacheStatus cache) -> {
        Collections.addAll(
            cells,
            cache.endpoint(),
            cache.inRing().map(CacheStatus.InRing::heldKeys).orElse(cache.keys()),
            ByteSize.text(cache.usedBytes()),
            cache.maxBytes() == 0 ? "none" : ByteSize.text(cache.maxBytes()),
            cache.clients(),
            cache.opsPerSecond(),
            cache.hitRatio(),
            cache.expiryLagMs() + " ms",
            cache.isAppendOnly() ? "yes" : "no");
        cache
            .inRing()
            .ifPresent(node ->
                Collections.addAll(cells, node.primaryOf(), node.storedShards(), node.name()));
      }
      case NoAnswer failure ->
          Collections.addAll(
              cells,
              failure.endpoint(),
              "-",
              "-",
              "-",
              "-",
              "-",
              "-",
              "-",
              failure.reason() instanceof Denied ? "denied" : "unreachable");
    }
    return cells;
  }
}
