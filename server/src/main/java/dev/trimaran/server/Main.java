package dev.trimaran.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.file.CommandLineText;
import dev.trimaran.base.file.HomePaths;
import dev.trimaran.server.config.ConfigException;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ImageSettings;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.Usage;
import dev.trimaran.server.dashboard.TraceViewer;
import dev.trimaran.server.host.ContainerMemory;
import dev.trimaran.server.host.EtcdDirectory;
import dev.trimaran.server.kv.KvServer;
import dev.trimaran.server.logging.Logging;
import dev.trimaran.server.probe.StartupProbes;
import dev.trimaran.server.tls.ServerTls;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * The entry point of {@code trimaran server} and {@code trimaran etcd}, which run one node in this
 * process.
 */
public final class Main {

  private static final int EXIT_FAILURE = 1;
  private static final int EXIT_USAGE = 2;

  /**
   * The flag that marks a start from the container image. The image's entry point passes this flag
   * first, followed by the container's command.
   */
  private static final String IMAGE_FLAG = "--image";

  private Main() {}

  public static void main(String[] args) {
    Locale.setDefault(Locale.ROOT); // Programs parse the output, so always use ASCII digits.
    PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, UTF_8);
    PrintStream err = new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8);
    int code =
        decodeArguments(args, err).map(arguments -> run(arguments, out, err)).orElse(EXIT_USAGE);
    if (code != 0) {
      System.exit(code);
    }
  }

  /**
   * Returns the arguments as the user typed them. If they cannot be decoded, prints an error and
   * returns empty.
   */
  private static Optional<List<String>> decodeArguments(String[] args, PrintStream err) {
    try {
      List<String> arguments = Arrays.asList(CommandLineText.arguments(args));
      CommandLineText.requireDecodable(System.getenv(), "TRIMARAN_");
      CommandLineText.requireDecodable(System.getenv(), "ETCD_");
      if (arguments.contains(IMAGE_FLAG)) {
        for (String prefix : List.of("REDIS_", "KURRENTDB_", "EVENTSTORE_")) {
          CommandLineText.requireDecodable(System.getenv(), prefix);
        }
      }
      return Optional.of(arguments);
    } catch (IllegalArgumentException e) {
      err.println("trimaran: " + e.getMessage());
      return Optional.empty();
    }
  }

  private static int run(List<String> args, PrintStream out, PrintStream err) {
    if (!args.isEmpty() && args.getFirst().equals("trace")) {
      return TraceViewer.run(args.subList(1, args.size()), out, err);
    }
    Dialect dialect =
        switch (args.isEmpty() ? "" : args.getFirst()) {
          case "server" -> Dialect.TRIMARAN;
          case "etcd" -> Dialect.ETCD;
          default -> null;
        };
    if (dialect == null) {
      err.println(
          "trimaran: expected 'trimaran server' or 'trimaran etcd'; add --help to list the flags");
      return EXIT_USAGE;
    }
    List<String> arguments = args.subList(1, args.size());
    if (arguments.contains("--help") || arguments.contains("-h")) {
      out.print(Usage.of(dialect));
      return 0;
    }
    if (arguments.equals(List.of("--version")) && dialect == Dialect.ETCD) {
      out.println("etcd Version: " + KvServer.ETCD_VERSION);
      out.println("Served by Trimaran");
      return 0;
    }
    if (arguments.indexOf(HealthCheck.FLAG) == 0) {
      return HealthCheck.run(arguments.subList(1, arguments.size()), out, err);
    }
    return start(dialect, arguments, out, err);
  }

  private static int start(
      Dialect dialect, List<String> arguments, PrintStream out, PrintStream err) {
    boolean print = arguments.contains("--print-config");
    List<String> flags = new ArrayList<>(arguments);
    flags.removeIf(word -> word.equals("--print-config"));
    Optional<RecoverMode> recover;
    Optional<RestoreMode> restore;
    boolean forceNewCluster;
    ResolvedSettings resolution;
    ServerConfig config;
    Optional<String> imageDirectory = Optional.empty();
    try {
      recover = RecoverMode.extract(dialect, flags);
      restore = RestoreMode.extract(dialect, flags);
      if (restore.isPresent() && recover.isPresent()) {
        throw new ConfigException(
            "--recover keeps this node's data, and a restore needs an empty directory; choose one");
      }
      if (flags.indexOf(IMAGE_FLAG) == 0) {
        ImageSettings image = ImageSettings.of(flags.subList(1, flags.size()), System.getenv());
        dialect = image.dialect();
        resolution = image.settings();
        imageDirectory = Optional.of(image.directory());
      } else {
        resolution = ResolvedSettings.of(dialect, flags, System.getenv());
      }
      config = ConfigReader.read(resolution);
      forceNewCluster = ConfigReader.forcesNewCluster(resolution);
    } catch (ConfigException | HomePaths.AmbiguousPathException e) {
      err.println(dialect.command() + ": " + e.getMessage());
      return EXIT_USAGE;
    } catch (InvalidPathException e) {
      err.println("trimaran: " + e.getMessage() + "; check that the locale C.UTF-8 is installed");
      return EXIT_USAGE;
    }
    Optional<String> heapFlag = ContainerMemory.requestedFlag(config.roles());
    if (print || heapFlag.isPresent()) {
      out.print(heapFlag.isPresent() ? heapFlag.get() : resolution.describe());
      return 0;
    }
    Logging.start(config.member().name(), config.log().level(), config.log().json());
    imageDirectory.ifPresent(
        path -> LoggerFactory.getLogger("trimaran").info("the data is in {}", path));
    if (restore.isPresent()) {
      return restore.get().run(config, out, err) ? 0 : EXIT_FAILURE;
    }
    Optional<String> objection = EtcdDirectory.objection(config.member().dataDir());
    if (objection.isPresent()) {
      err.println(dialect.command() + ": " + objection.get());
      return EXIT_FAILURE;
    }
    if (recover.isPresent()) {
      return recover.get().run(config, out, err) ? 0 : EXIT_FAILURE;
    }
    return serve(config, dialect, resolution.warnings(), forceNewCluster, out) ? 0 : EXIT_FAILURE;
  }

  /** Starts the server, and returns whether it is running. */
  private static boolean serve(
      ServerConfig config,
      Dialect dialect,
      List<String> warnings,
      boolean forceNewCluster,
      PrintStream out) {
    StopFile.watch();
    ServerTls tls;
    try {
      tls = ServerTls.load(config);
    } catch (IOException e) {
      LoggerFactory.getLogger("trimaran")
          .error("{} cannot start: {}", config.member().name(), e.getMessage());
      return false;
    }
    // Open the probe endpoints first, so that /livez responds as early as possible.
    try (var _ = StartupProbes.open(config, tls)) {
      // A node may wait a long time to be added to its cluster, and its certificate may be
      // corrected in the meantime.
      tls.startReloading();
      List<String> all = Stream.concat(warnings.stream(), tls.warnings().stream()).toList();
      return RecoverMode.beforeStart(config, tls, forceNewCluster)
          && Lifecycle.start(config, tls, dialect, all, out);
    }
  }
}
