package dev.trimaran.operations.importer.redis;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.connection.cache.CacheConnection;
import dev.trimaran.operations.importer.job.ImportState;
import dev.trimaran.operations.importer.model.Target;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Detects writes of other clients to the target. Unlike {@link OwnedData}, the statistics also
 * reveal changes to imported keys, which a pass over all keys would undo.
 *
 * <p>The import writes with only a few commands, so the statistics of all other write commands stay
 * constant unless another client writes. A node counts only the commands that it executes, and only
 * since its start. The state file therefore has one count for each process of the target. While a
 * large key is written with ordinary commands, a second count without those commands applies.
 */
final class OtherWriters {
  private static final Set<String> OWN_COMMANDS =
      Set.of("restore", "unlink", "function|load", "function|delete");

  /** The start of the names in the state file, which end with a process's run ID. */
  private static final String PREFIX = "other-writes.";

  private static final String HAS_WRITTEN = "another client has written to the target";

  private static final Set<String> PIECE_COMMANDS =
      Set.of(
          ("setrange rpush ltrim hset hdel hpexpireat sadd srem zadd zrem pexpireat persist"
                  + " xadd xsetid xclaim xtrim xgroup|create")
              .split(" "));

  /** Like {@link #PREFIX}, for the counts without the {@link #PIECE_COMMANDS}. */
  private static final String PIECES_PREFIX = "other-writes-during-pieces.";

  private static final String WRITES_PIECES = "writes-pieces";

  private final Target target;
  private final ImportState state;
  private final boolean overwrites;

  OtherWriters(Target target, ImportState state, boolean overwrites) {
    this.target = target;
    this.state = state;
    this.overwrites = overwrites;
  }

  /** Records the current counts, so that only later writes are detected. */
  void record() {
    save(counts());
  }

  private void save(Map<String, Long> counts) {
    Map<String, String> values = new HashMap<>(Map.of(WRITES_PIECES, "0"));
    counts.forEach((name, count) -> values.put(name, count.toString()));
    state.save(values);
  }

  /** Returns the reason why the import in the state file must not be resumed, if there is one. */
  Optional<String> obstacle() {
    Map<String, Long> counts = counts();
    if (counts.keySet().stream().allMatch(name -> state.get(name).isEmpty())) {
      return Optional.of("the target has been restarted or replaced");
    }
    return differ(counts) ? Optional.of(HAS_WRITTEN) : Optional.empty();
  }

  /** Stops a running import if another client has written to the target. */
  void check() {
    Map<String, Long> counts = counts();
    if (!overwrites && differ(counts)) {
      throw TrimaranException.failed(
          "TARGET_CHANGED",
          HAS_WRITTEN + " during the import",
          "to discard those writes, stop that client and run the same command with --overwrite");
    }
    save(counts);
  }

  /** Allows the {@link #PIECE_COMMANDS} until the next {@link #check}. */
  void beginPieces() {
    check();
    state.save(Map.of(WRITES_PIECES, "1"));
  }

  /** Ignores a restarted node, whose statistics include the commands in its replayed log. */
  private boolean differ(Map<String, Long> counts) {
    String prefix = state.number(WRITES_PIECES) == 1 ? PIECES_PREFIX : PREFIX;
    return counts.entrySet().stream()
        .filter(count -> count.getKey().startsWith(prefix) && state.get(count.getKey()).isPresent())
        .anyMatch(count -> count.getValue() != state.number(count.getKey()));
  }

  /** Returns the counts of the nodes that are available. */
  private Map<String, Long> counts() {
    Map<String, Long> counts = new HashMap<>();
    TrimaranException failure = null;
    var cache = new CacheConnection(target.config().get(), 0);
    for (String address : cache.config().addresses()) {
      try {
        counts.putAll(
            cache.forNode(address).execute(node -> count(new Server("the target", node))));
      } catch (TrimaranException e) {
        if (!e.isTransient()) {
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
    calls.keySet().retainAll(node.commands("FILTERBY", "ACLCAT", "write"));
    calls.keySet().removeAll(OWN_COMMANDS);
    long writes = calls.values().stream().mapToLong(Long::longValue).sum();
    long pieces = PIECE_COMMANDS.stream().mapToLong(name -> calls.getOrDefault(name, 0L)).sum();
    String runId = node.info("server").get("run_id");
    return Map.of(PREFIX + runId, writes, PIECES_PREFIX + runId, writes - pieces);
  }
}
