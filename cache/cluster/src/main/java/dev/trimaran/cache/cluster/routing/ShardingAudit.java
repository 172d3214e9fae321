package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.session.Session;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Counts the requests of the last day that this node of an unsharded cluster has accepted, and that
 * a sharded cluster would reject.
 */
public final class ShardingAudit {
  private static final int HOURS = 24;
  private static final long HOUR_MS = 3_600_000;

  /** Further combinations of script and library are counted by their command alone. */
  private static final int MAX_NAMED_USES = 200;

  private static final int MAX_NAME_CHARS = 100;

  /** Why a sharded cluster would reject a request. The ordinal is sent. */
  public enum Kind {
    /** The keys of a command, or the declared keys of a script, are in several slots. */
    COMMAND,
    /** A transaction uses several slots, or a whole database. */
    TRANSACTION,
    /** A script uses a key outside the slot of its declared keys, or a whole database. */
    SCRIPT,
    /** A client reads all keys with {@code SYNC}. */
    EXPORT
  }

  /**
   * One way in which clients depend on an unsharded cluster.
   *
   * @param command the command, followed by the SHA-1 digest or the name of the script that it runs
   * @param library the name from {@code CLIENT SETINFO}, or an empty string
   */
  public record Use(Kind kind, String command, String library) {}

  private final LongSupplier nowMs;

  /** The counts of each use, by the number of the hour. */
  private final Map<Use, SortedMap<Long, Long>> counts = new LinkedHashMap<>();

  private boolean hasCountedScript;

  /**
   * @param nowMs the time since the node started
   */
  ShardingAudit(LongSupplier nowMs) {
    this.nowMs = nowMs;
  }

  void beginRequest() {
    hasCountedScript = false;
  }

  /** Counts the running script, at most once for each request. */
  void countScript(CommandSpec spec, Arguments script, Session session) {
    if (!hasCountedScript) {
      hasCountedScript = true;
      count(Kind.SCRIPT, spec, script, session);
    }
  }

  void count(Kind kind, CommandSpec spec, Arguments request, Session session) {
    String command = spec.name().toUpperCase(Locale.ROOT).replace('|', ' ');
    boolean namesScript =
        spec.runsScript() && !spec.name().equals("eval") && !spec.name().equals("eval_ro");
    Use use =
        new Use(
            kind,
            namesScript ? command + " " + shortened(request.text(1)) : command,
            shortened(session.library()));
    if (!counts.containsKey(use)) {
      forgetOldCounts();
      use = counts.size() < MAX_NAMED_USES ? use : new Use(kind, command, "");
    }
    SortedMap<Long, Long> hours = counts.computeIfAbsent(use, _ -> new TreeMap<>());
    hours.merge(hour(), 1L, Long::sum);
    if (hours.size() > HOURS + 1) {
      hours.pollFirstEntry();
    }
  }

  private static String shortened(String name) {
    return name.substring(0, Math.min(name.length(), MAX_NAME_CHARS));
  }

  private long hour() {
    return nowMs.getAsLong() / HOUR_MS;
  }

  private void forgetOldCounts() {
    counts.values().forEach(hours -> hours.headMap(hour() - HOURS).clear());
    counts.values().removeIf(Map::isEmpty);
  }

  /** Returns the count of each use in this hour and the 24 before it. */
  Map<Use, Long> lastDay() {
    forgetOldCounts();
    Map<Use, Long> sums = new LinkedHashMap<>();
    counts.forEach(
        (use, hours) -> sums.put(use, hours.values().stream().mapToLong(Long::longValue).sum()));
    return sums;
  }

  /** Returns how much of the last day this node has observed. */
  long observedMs() {
    return Math.min(nowMs.getAsLong(), HOURS * HOUR_MS);
  }
}
