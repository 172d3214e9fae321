package dev.trimaran.cli.migration.redis;

import dev.trimaran.cli.cache.CacheOptions;
import dev.trimaran.cli.migration.job.ImportState;
import dev.trimaran.cli.migration.job.Retry;
import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Detects writes of other clients to the target, which a pass over all keys would undo.
 *
 * <p>The import writes with only a few commands, so the statistics of all other write commands stay
 * constant unless another client writes. A node counts only the commands that it executes, and only
 * since its start. The state file therefore has one count for each process of the target.
 */
final class OtherWriters {
  private static final Set<String> OWN_COMMANDS =
      Set.of("restore", "unlink", "function|load", "function|delete");

  /** The start of the names in the state file, which end with a process's run ID. */
  private static final String PREFIX = "other-writes.";

  private static final String HAS_WRITTEN = "another client has written to the target";

  private final CacheOptions target;

  OtherWriters(CacheOptions target) {
    this.target = target;
  }

  /** Records the current counts, so that only later writes are detected. */
  void record(ImportState state) {
    save(counts(), state);
  }

  private static void save(Map<String, Long> counts, ImportState state) {
    Map<String, String> values = new HashMap<>();
    counts.forEach((name, count) -> values.put(name, count.toString()));
    state.save(values);
  }

  /** Returns the reason why the import in the state file must not be resumed, if there is one. */
  Optional<String> obstacle(ImportState state) {
    Map<String, Long> counts = counts();
    if (counts.keySet().stream().allMatch(name -> state.get(name).isEmpty())) {
      return Optional.of("the target has been restarted or replaced");
    }
    return differ(counts, state) ? Optional.of(HAS_WRITTEN) : Optional.empty();
  }

  /** Stops a running import if another client has written to the target. */
  void check(ImportState state) {
    Map<String, Long> counts = counts();
    if (differ(counts, state)) {
      throw new CliError(
          ExitCode.FAILED,
          "TARGET_CHANGED",
          HAS_WRITTEN + " during the import",
          "to discard those writes, stop that client and run the same command with --overwrite");
    }
    save(counts, state);
  }

  /** Ignores a restarted node, whose statistics include the commands in its replayed log. */
  private static boolean differ(Map<String, Long> counts, ImportState state) {
    return counts.entrySet().stream()
        .filter(count -> state.get(count.getKey()).isPresent())
        .anyMatch(count -> count.getValue() != state.number(count.getKey()));
  }

  /** Returns the counts of the nodes that are available. */
  private Map<String, Long> counts() {
    Map<String, Long> counts = new HashMap<>();
    CliError failure = null;
    for (String address : target.addresses()) {
      try {
        counts.putAll(
            target.forNode(address).execute(node -> count(new Server("the target", node))));
      } catch (CliError e) {
        if (!Retry.isTransient(e)) {
          throw e;
        }
        failure = e;
      }
    }
    if (failure != null && counts.isEmpty()) {
      throw failure;
    }
    return counts;
  }

  private static Map<String, Long> count(Server node) {
    Map<String, Long> calls = node.commandCalls();
    long writes =
        node.commands("FILTERBY", "ACLCAT", "write").stream()
            .filter(command -> !OWN_COMMANDS.contains(command))
            .mapToLong(command -> calls.getOrDefault(command, 0L))
            .sum();
    return Map.of(PREFIX + node.info("server").get("run_id"), writes);
  }
}
