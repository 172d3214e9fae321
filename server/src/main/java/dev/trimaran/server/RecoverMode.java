package dev.trimaran.server;

import dev.trimaran.raft.kv.machine.RevisionBump;
import dev.trimaran.server.config.ConfigException;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.RestoreOptions;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.recovery.ClusterRecovery;
import dev.trimaran.server.tls.ServerTls;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * The options of {@code trimaran server --recover}.
 *
 * @param confirmed whether to recover after the report
 * @param revisionBump how to raise the store's revision
 */
record RecoverMode(boolean confirmed, RevisionBump revisionBump) {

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
    return Optional.of(
        new RecoverMode(flags.removeIf("--yes"::equals), RestoreOptions.extractBump(flags)));
  }

  /** Calls {@link ClusterRecovery#beforeStart}, and returns whether the server may start. */
  static boolean beforeStart(ServerConfig config, ServerTls tls, boolean forceNewCluster) {
    try {
      ClusterRecovery.beforeStart(config, tls, forceNewCluster);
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
