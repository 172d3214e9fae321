package dev.trimaran.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.file.Platform;
import dev.trimaran.base.hosting.Launcher;
import dev.trimaran.cli.cluster.OtherDashboards;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.Output;
import dev.trimaran.cli.output.OutputFormat;
import dev.trimaran.cli.output.ProgressLine;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.demo.Workloads;
import dev.trimaran.operations.local.FlagChange;
import dev.trimaran.operations.local.LayoutRequest;
import dev.trimaran.operations.local.LocalCluster;
import dev.trimaran.operations.local.PortChoice;
import dev.trimaran.operations.local.RingRequest;
import dev.trimaran.operations.local.SecurityRequest;
import dev.trimaran.operations.local.UpOptions;
import dev.trimaran.operations.local.directory.ServerFlags;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.operations.model.ProgressListener;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToIntBiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran demo}. */
@Command(
    name = "demo",
    description = {
      "Runs an interactive demo on a temporary three-node cluster.",
      "The demo starts the key-value store, the cache, the event store and the dashboard, and"
          + " generates a light load. Press k to kill the leader, p to pause it, c to partition it"
          + " from the other nodes, h to heal all faults, or o to open the dashboard. Press q or"
          + " Ctrl-C to stop the demo and delete its data.",
      "Without --dir, ps and fault use the demo unless the cluster in ./.trimaran is started."
          + " The subcommands logs and down use the demo if ./.trimaran does not exist.",
      "To set each node's heap size, run TRIMARAN_JAVA_OPTS=-Xmx512m trimaran demo."
    },
    footer = {"", "Example:", "  trimaran demo"})
public final class DemoCommand implements Callable<Integer> {

  private static final String KEY_HELP =
      Platform.isWindows()
          ? "k kill · c cut the leader · h heal · o open · q quit, each followed by Enter"
          : "k kill · p pause · c cut the leader · h heal · o open · q quit";
  private static final String FAULT_SECONDS = "15";

  private static final int NODES = 3;

  /**
   * Maximum number of attempts to start the cluster. A retry can help because another program can
   * take a port after we have found it free.
   */
  private static final int MAX_START_ATTEMPTS = 3;

  /** Starts the cluster in a directory. A test replaces it. */
  interface Starter {
    LocalCluster.Ready up(Path directory, UpOptions options)
        throws IOException, InterruptedException;
  }

  private final Console console;
  private final ProgressLine progress;
  private final ToIntBiFunction<Console, String[]> subcommands;
  private final Starter starter;
  private final Console silent;
  private Path cluster = Path.of("");
  private @Nullable Workloads loads;
  private @Nullable DemoReadModel readModel;

  /**
   * Whether the demo is shutting down because the user pressed q or a signal arrived. Interrupting
   * the main thread is not enough, because a subcommand that the demo runs could swallow the
   * interrupt.
   */
  private volatile boolean isStopping;

  @Option(
      names = "--port-base",
      paramLabel = "P",
      description =
          "Port on which node 1 serves the key-value store (default: 2379). All other ports are"
              + " derived from it. Ports that are in use are replaced by free ones.")
  int portBase = 2379;

  @Option(
      names = "--secure",
      description =
          "Require TLS, a client certificate and authentication on every port, as trimaran"
              + " up --secure does. The browser then needs the client certificate to open the"
              + " dashboard.")
  boolean isSecure;

  /**
   * Creates the command.
   *
   * @param subcommands runs the command line of another subcommand and returns its exit code
   */
  public DemoCommand(Console console, ToIntBiFunction<Console, String[]> subcommands) {
    this(
        console,
        subcommands,
        (directory, options) ->
            new LocalCluster(directory, ProgressListener.NONE).up(options, _ -> {}));
  }

  DemoCommand(Console console, ToIntBiFunction<Console, String[]> subcommands, Starter starter) {
    this.starter = starter;
    this.console = console;
    this.progress = new ProgressLine(new Output(console, OutputFormat.table));
    this.subcommands = subcommands;
    var nowhere = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
    this.silent = new Console(InputStream.nullInputStream(), nowhere, nowhere, false);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    cluster = Files.createTempDirectory(RunningDemos.DIRECTORY_PREFIX);
    CompletableFuture<Void> cleanedUp = new CompletableFuture<>();
    Thread main = Thread.currentThread();
    Runnable onSignal =
        () -> {
          isStopping = true;
          main.interrupt();
          cleanedUp.join();
        };
    Runtime.getRuntime().addShutdownHook(new Thread(onSignal));
    try {
      start();
      return run();
    } catch (InterruptedException _) {
      return ExitCode.INTERRUPTED.number();
    } finally {
      try {
        // Use a separate thread, so that Ctrl-C after q cannot interrupt the cleanup.
        CompletableFuture.runAsync(this::cleanUp, task -> Thread.ofPlatform().start(task)).join();
      } finally {
        cleanedUp.complete(null);
      }
    }
  }

  /**
   * Starts the nodes and waits until all are ready or one has exited. The timeout is long enough
   * even for a very slow machine.
   */
  private void start() throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    progress.status("starting " + NODES + " nodes ...");
    for (int attempt = 1; ; attempt++) {
      PortChoice ports = PortChoice.choose(NODES, portBase);
      var options =
          new UpOptions(
              new LayoutRequest(
                  NODES, null, ports.portBase(), ports.cachePort(), ports.eventsPort()),
              new RingRequest(256, ports.clusterPort()),
              isSecure ? SecurityRequest.SECURE : SecurityRequest.DEFAULT,
              new FlagChange(ServerFlags.parse(List.of("--auto-compaction-retention=15m")), false),
              true,
              Duration.ofHours(1),
              false);
      TrimaranException failure;
      try {
        String leader = starter.up(cluster, options).leader();
        printSummary((System.nanoTime() - startNanos) / 1e9, leader, ports.taken());
        return;
      } catch (TrimaranException e) {
        failure = e;
      } catch (IOException | UncheckedIOException e) {
        failure = TrimaranException.failed("FAILED", Failures.reason(e), "");
      }
      if (isStopping) {
        throw new InterruptedException();
      }
      boolean isRolledBack = new ClusterDirectory(cluster).layout().isEmpty();
      if (attempt == MAX_START_ATTEMPTS || !isRolledBack) {
        throw TrimaranException.failed(
            failure.code(),
            "the demo cannot start: " + failure.message(),
            "run trimaran up, which starts the same nodes and keeps their logs");
      }
    }
  }

  private int run() throws IOException, InterruptedException {
    try (Keyboard keyboard = new Keyboard(console.in())) {
      loads = new Workloads(new ClusterDirectory(cluster), this::printLine);
      readModel = new DemoReadModel(loads.log(), cluster);
      for (char key = ' '; key != 'q' && !isStopping; key = keyboard.next()) {
        handleKey(key);
        progress.status(loads.writes() + " writes, " + loads.errors() + " errors");
      }
    }
    return (isStopping ? ExitCode.INTERRUPTED : ExitCode.OK).number();
  }

  private void printSummary(double seconds, String leader, List<Integer> taken) {
    Layout.Member first = new ClusterDirectory(cluster).requireLayout().member(1);
    String command = Launcher.quote(System.getProperty("trimaran.command", "./trimaran"));

    printLine(String.format(Locale.ROOT, "✓ 3 nodes up in %.1f s    leader %s", seconds, leader));
    printLine("  Dashboard  " + new ClusterDirectory(cluster).dashboard());
    OtherDashboards.hint(new ClusterDirectory(cluster))
        .ifPresent(hint -> printLine("             " + hint));
    printLine(
        "  etcd API   %s    Redis %s    KurrentDB %s"
            .formatted(first.client(), first.cache(), first.events()));
    if (!taken.isEmpty()) {
      printLine(
          "  Ports in use by another program, replaced by free ones: "
              + taken.stream().map(String::valueOf).collect(Collectors.joining(", ")));
    }
    if (isSecure) {
      printLine("  Security   every port requires TLS; see certs and passwords in " + cluster);
    }
    printLine("  Try:  " + command + " fault slow n2 --dir " + Launcher.quote(cluster.toString()));
    printLine("  " + KEY_HELP);
  }

  private void handleKey(char key) {
    switch (key) {
      case 'k' -> fault(silent, "kill", "leader");
      case 'p' -> fault(console, "pause", "leader");
      case 'c' -> fault(console, "cut", "leader");
      case 'h' -> fault(console, "heal", "");
      case 'o' -> openDashboard();
      default -> {}
    }
  }

  private void fault(Console target, String fault, String node) {
    progress.status("");
    var errors = new Console(silent.in(), target.out(), console.err(), false);
    if (node.isEmpty()) {
      runSubcommand(errors, "fault", fault);
    } else {
      runSubcommand(errors, "fault", fault, node, "--for", FAULT_SECONDS);
    }
  }

  private void openDashboard() {
    String url = new ClusterDirectory(cluster).dashboard();
    try {
      String opener = System.getProperty("os.name", "").startsWith("Mac") ? "open" : "xdg-open";
      new ProcessBuilder(Platform.isWindows() ? "explorer" : opener, url)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException _) {
      printLine("open " + url + " in a browser");
    }
  }

  private void runSubcommand(Console on, String... words) {
    Stream<String> all = Stream.concat(Stream.of(words), Stream.of("--dir", cluster.toString()));
    int _ = subcommands.applyAsInt(on, all.toArray(String[]::new));
  }

  private synchronized void printLine(String line) {
    if (isStopping) {
      return;
    }
    progress.status("");
    console.out().println(line);
    console.out().flush();
  }

  /** Stops the workloads, the read model and the nodes, and then deletes the demo's directory. */
  private void cleanUp() {
    isStopping = true;
    progress.status("");
    try {
      try {
        if (loads != null) {
          loads.close();
        }
        if (readModel != null) {
          readModel.close();
        }
      } finally {
        new LocalCluster(cluster, ProgressListener.NONE).destroy();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
