package dev.trimaran.server;

import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.recovery.ClusterRecovery;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.slf4j.LoggerFactory;

/** The modes of {@code trimaran server --recover}. */
enum RecoverMode {
  /** The flag is absent. */
  NONE,
  /** Prints what a recovery may lose, and changes nothing. */
  REPORT,
  /** Prints the report and recovers. */
  RECOVER;

  private static final String FLAG = "--recover";
  private static final String CONFIRMATION_FLAG = "--yes";

  /** Removes the command's flags from {@code flags}, and returns the mode that they select. */
  static RecoverMode extract(Dialect dialect, List<String> flags) {
    if (!dialect.equals(Dialect.TRIMARAN) || !flags.removeIf(FLAG::equals)) {
      return NONE;
    }
    return flags.removeIf(CONFIRMATION_FLAG::equals) ? RECOVER : REPORT;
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
      ClusterRecovery.run(config, this == RECOVER, out::println);
    } catch (IOException e) {
      err.println("trimaran: cannot recover: " + StartupErrors.explain(config, e));
      return false;
    }
    out.println();
    out.println(
        this == RECOVER
            ? "recovered: this node is now the only member. Start it without --recover, and then"
                + " add members with 'trimaran member add'."
            : "Nothing was changed. To recover the cluster on this node, add --yes.");
    return true;
  }
}
