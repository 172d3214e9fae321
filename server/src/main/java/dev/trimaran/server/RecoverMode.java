package dev.trimaran.server;

import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.server.config.ConfigException;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.recovery.ClusterRecovery;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * A run of {@code trimaran server --recover}.
 *
 * @param confirmed whether to recover after the report
 * @param revisionBump the amount by which to raise the store's revision, or 0 to keep it
 */
record RecoverMode(boolean confirmed, long revisionBump) {

  private static final String BUMP_FLAG = "--bump-revision";

  /**
   * Removes the command's flags from {@code flags}.
   *
   * @return the mode, or empty if there is no {@code --recover}
   * @throws ConfigException if a value is missing or invalid
   */
  static Optional<RecoverMode> extract(Dialect dialect, List<String> flags) {
    if (!dialect.equals(Dialect.TRIMARAN) || !flags.removeIf("--recover"::equals)) {
      return Optional.empty();
    }
    return Optional.of(new RecoverMode(flags.removeIf("--yes"::equals), extractBump(flags)));
  }

  private static long extractBump(List<String> flags) {
    for (int at = 0; at < flags.size(); at++) {
      String word = flags.get(at);
      if (word.equals(BUMP_FLAG) || word.startsWith(BUMP_FLAG + "=")) {
        flags.remove(at);
        boolean valueFollows = word.equals(BUMP_FLAG) && at < flags.size();
        String text = valueFollows ? flags.remove(at) : word.replaceFirst("^[^=]*=?", "");
        if (!text.matches("[0-9]{1,18}") || Long.parseLong(text) > KvCommand.MAX_REVISION_BUMP) {
          throw new ConfigException(
              "%s must be a whole number from 0 to %s, but is '%s'"
                  .formatted(BUMP_FLAG, KvCommand.MAX_REVISION_BUMP, text));
        }
        return Long.parseLong(text);
      }
    }
    return KvCommand.DEFAULT_REVISION_BUMP;
  }

  /** Calls {@link ClusterRecovery#beforeStart}, and returns whether the server may start. */
  static boolean beforeStart(ServerConfig config, boolean forceNewCluster) {
    try {
      ClusterRecovery.beforeStart(config, forceNewCluster);
      return true;
    } catch (IOException e) {
      LoggerFactory.getLogger("trimaran")
          .error("{} cannot start: {}", config.member().name(), StartupErrors.explain(config, e));
      return false;
    }
  }

  /** Runs the command and returns whether it succeeded. */
  boolean run(ServerConfig config, PrintStream out, PrintStream err) {
    try {
      ClusterRecovery.run(config, confirmed, revisionBump, out::println);
    } catch (IOException e) {
      err.println("trimaran: cannot recover: " + StartupErrors.explain(config, e));
      return false;
    }
    out.println();
    out.println(
        confirmed
            ? "recovered: this node is now the only member. Start it without --recover, and then"
                + " add members with 'trimaran member add'."
            : "Nothing was changed. To recover the cluster on this node, add --yes.");
    return true;
  }
}
