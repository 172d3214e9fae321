package dev.trimaran.cli.status;

import dev.trimaran.cli.cache.CacheStatus;
import dev.trimaran.cli.cache.RingHealth;
import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.ByteSize;
import dev.trimaran.cli.output.Table;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What the caches of a local cluster have answered, or why they have not. */
record CacheStatusReport(List<Outcome> outcomes) {

  /** Of one cache. */
  sealed interface Outcome {}

  /** Its answer. */
  record Answer(CacheStatus status) implements Outcome {}

  /** Why there is none. */
  record NoAnswer(String endpoint, CliError reason) implements Outcome {}

  /** Asks all at once. */
  static CacheStatusReport of(List<String> endpoints, Duration timeout) {
    List<CompletableFuture<Outcome>> asked =
        endpoints.stream()
            .map(endpoint ->
                CompletableFuture.supplyAsync(
                    () -> ask(endpoint, timeout), Thread::startVirtualThread))
            .toList();
    return new CacheStatusReport(asked.stream().map(CompletableFuture::join).toList());
  }

  private static Outcome ask(String endpoint, Duration timeout) {
    try {
      return new Answer(CacheStatus.ask(endpoint, timeout));
    } catch (CliError e) {
      return new NoAnswer(endpoint, e);
    }
  }

  private List<CacheStatus> answers() {
    return outcomes.stream()
        .filter(Answer.class::isInstance)
        .map(outcome -> ((Answer) outcome).status())
        .toList();
  }

  /** As the node with the newest table sees it. */
  private Optional<RingHealth> ring() {
    return answers().stream()
        .flatMap(status -> status.inRing().stream())
        .max(Comparator.comparingLong(CacheStatus.InRing::tableVersion))
        .map(CacheStatus.InRing::health);
  }

  /** Adds what programs read; {@code cache} is the first that has answered. */
  void describe(Map<String, Object> into) {
    if (!outcomes.isEmpty()) {
      into.put(
          "cache", answers().isEmpty() ? data(outcomes.getFirst()) : answers().getFirst().data());
      into.put("caches", outcomes.stream().map(CacheStatusReport::data).toList());
      ring().ifPresent(health -> into.put("ring", health.data()));
    }
  }

  private static Map<String, Object> data(Outcome outcome) {
    return switch (outcome) {
      case Answer(CacheStatus status) -> status.data();
      case NoAnswer(String endpoint, CliError reason) ->
          Map.of("endpoint", endpoint, "unreachable", reason.message());
    };
  }

  /** The errors that say why there are no answers. */
  List<CliError> errors() {
    return outcomes.stream()
        .filter(NoAnswer.class::isInstance)
        .map(outcome -> ((NoAnswer) outcome).reason())
        .toList();
  }

  /** What people read. */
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
      titles.addAll(List.of("PRIMARY OF", "HOLDS"));
    }
    Table table = new Table(titles.toArray(String[]::new));
    for (Outcome outcome : outcomes) {
      List<Object> cells = cells(outcome);
      cells.addAll(Collections.nCopies(titles.size() - cells.size(), ""));
      table.row(cells.toArray());
    }
    out.println();
    table.print(out);
    ring().ifPresent(health -> out.println(health.line()));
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
            cache.hitShare(),
            cache.expiryLagMs() + " ms",
            cache.isLogged() ? "yes" : "no");
        cache.inRing().ifPresent(node -> Collections.addAll(cells, node.primaryOf(), node.holds()));
      }
      case NoAnswer silence ->
          Collections.addAll(
              cells,
              silence.endpoint(),
              "-",
              "-",
              "-",
              "-",
              "-",
              "-",
              "-",
              silence.reason().exit() == ExitCode.DENIED ? "denied" : "unreachable");
    }
    return cells;
  }
}
