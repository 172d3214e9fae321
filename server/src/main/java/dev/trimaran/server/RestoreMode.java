package dev.trimaran.server;

import dev.trimaran.base.file.HomePaths;
import dev.trimaran.server.config.ConfigException;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.RestoreOptions;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.restore.EventRestore;
import dev.trimaran.server.restore.ServerRestore;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A command line that creates the data directory from a backup and then exits. */
sealed interface RestoreMode {

  /** {@code --restore}, which founds a cluster of one node. */
  record Everything(RestoreOptions options) implements RestoreMode {}

  /** {@code --restore-events}, which is run on each member of the cluster in the flags. */
  record Events(Path backup) implements RestoreMode {

    private static final String FLAG = "--restore-events";
  }

  /**
   * Removes the restore flags from a command line, and returns empty if it had none.
   *
   * @throws ConfigException if the flags are invalid
   */
  static Optional<RestoreMode> extract(Dialect dialect, List<String> flags) {
    Optional<RestoreMode> everything = RestoreOptions.extract(flags).map(Everything::new);
    int at = dialect == Dialect.TRIMARAN ? flags.indexOf(Events.FLAG) : -1;
    if (at < 0) {
      return everything;
    }
    if (everything.isPresent()) {
      throw new ConfigException("--restore cannot be combined with " + Events.FLAG);
    }
    if (at + 1 == flags.size()) {
      throw new ConfigException("flag " + Events.FLAG + " needs a directory");
    }
    Path backup = HomePaths.of(flags.get(at + 1));
    flags.subList(at, at + 2).clear();
    return Optional.of(new Events(backup));
  }

  /** Runs the restore, prints its result, and returns whether it succeeded. */
  default boolean run(ServerConfig config, PrintStream out, PrintStream err) {
    try {
      switch (this) {
        case Everything(RestoreOptions options) ->
            ServerRestore.run(config, options).forEach(out::println);
        case Events(Path backup) ->
            out.printf(
                "restored: %s has all events up to position %s; now start the server without %s%n",
                config.member().dataDir(),
                EventRestore.run(config, backup, note -> out.println("note: " + note)),
                Events.FLAG);
      }
      return true;
    } catch (IOException e) {
      err.println("trimaran: nothing was restored: " + StartupErrors.explain(config, e));
      return false;
    }
  }
}
