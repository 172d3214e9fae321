package dev.trimaran.operations.importer.redis;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.connection.cache.InfoFields;
import dev.trimaran.operations.importer.job.ImportJob;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The checks that precede the first write to the target. */
final class Compatibility {

  private static final int MIN_MAJOR_VERSION = 7;

  /** Commands that servers and their administration tools send, but applications do not. */
  private static final Pattern SERVER_COMMANDS =
      Pattern.compile(
          "psync|sync|replconf|failover|migrate|restore-asking|asking|cluster(\\|.*)?"
              + "|client\\|import-source");

  private Compatibility() {}

  /** Rejects a server that is too old, or that has no data. */
  static void checkServer(Server server) {
    Map<String, String> info = server.info("server");
    String version = info.getOrDefault("redis_version", "0");
    if ("sentinel".equals(info.getOrDefault("server_mode", info.get("redis_mode")))) {
      throw TrimaranException.invalid(
          "SENTINEL",
          server.name() + " is a Sentinel, which has no data",
          "use the address of the primary; SENTINEL GET-MASTER-ADDR-BY-NAME returns it");
    }
    if (Integer.parseInt(version.replaceFirst("\\D.*", "")) < MIN_MAJOR_VERSION) {
      throw TrimaranException.failed(
          "TOO_OLD",
          server.name() + " is Redis " + version + ", but a live import needs 7.0 or later",
          "import a dump.rdb file instead; see docs/cache/migrating-from-redis.md");
    }
  }

  /** Returns whether the source is the target, or another node of the same Trimaran cluster. */
  static boolean isSameServer(SourceNodes source, Server target) {
    String runId = target.info("server").get("run_id");
    for (Server primary : source.primaries()) {
      Map<String, String> info = primary.info("server");
      if ((runId != null && !runId.matches("0*") && runId.equals(info.get("run_id")))
          || (InfoFields.isTrimaran(info) && hasClient(primary, target))) {
        return true;
      }
    }
    return false;
  }

  /** Any node of a Trimaran cluster lists the clients of all nodes. */
  static boolean hasClient(Server node, Server connection) {
    String name = "trimaran-import-" + connection.info("server").get("run_id");
    connection.attempt("CLIENT", "SETNAME", name);
    return Server.text(node.attempt("CLIENT", "LIST")).contains("name=" + name + " ");
  }

  /** Returns the commands that the source has executed and the target lacks, with their calls. */
  static Map<String, Long> unsupportedCommands(SourceNodes source, Server target) {
    Set<String> supported = target.commands();
    Map<String, Long> unsupported = new TreeMap<>();
    if (supported.isEmpty()) {
      return unsupported; // The target does not list its commands.
    }
    source
        .commandCalls()
        .forEach((name, calls) -> {
          if (calls > 0 && !supported.contains(name) && !SERVER_COMMANDS.matcher(name).matches()) {
            unsupported.put(name.replace('|', ' ').toUpperCase(Locale.ROOT), calls);
          }
        });
    return unsupported;
  }

  /** Returns warnings about conditions under which the target can miss data. */
  static List<String> warnings(SourceNodes source, Server target) {
    List<String> warnings = new ArrayList<>();
    for (Server primary : source.primaries()) {
      if ("slave".equals(primary.info("replication").get("role"))) {
        warnings.add(
            primary.name() + " is a replica, so it may lack the latest writes to its primary");
      }
      long aheadMs = target.clockOffsetMs() - primary.clockOffsetMs();
      if (Math.abs(aheadMs) > KeyPass.CLOCK_TOLERANCE.toMillis()) {
        warnings.add(
            "the clocks of the target and %s differ by %s ms, so keys will expire too %s"
                .formatted(primary.name(), Math.abs(aheadMs), aheadMs > 0 ? "early" : "late"));
      }
    }
    return warnings;
  }

  /** Accepts database 0 in a URL, which most connection strings have, although all are copied. */
  static void checkDatabases(ImportJob job, SourceNodes source, Server target) {
    List<Integer> selected =
        Stream.concat(job.source().database().stream(), job.target().database().stream()).toList();
    if (selected.isEmpty()) {
      return;
    }
    if (hasOtherThanZero(selected)
        || job.overwrites() && hasOtherThanZero(target.keyCounts().keySet())) {
      throw TrimaranException.usage(
          "a URL selects a database, but the import always copies and overwrites all databases",
          "remove the database number from the URL");
    }
    if (hasOtherThanZero(source.keyCounts().keySet())) {
      job.progress().note("warning: a URL selects database 0, but the import copies all databases");
    }
  }

  private static boolean hasOtherThanZero(Collection<Integer> databases) {
    return databases.stream().anyMatch(database -> database != 0);
  }
}
