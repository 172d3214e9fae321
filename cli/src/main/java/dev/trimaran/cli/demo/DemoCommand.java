package dev.trimaran.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cli.cluster.LocalCluster;
import dev.trimaran.cli.cluster.PortChoice;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.Output;
import dev.trimaran.cli.output.OutputFormat;
import dev.trimaran.cli.stream.AcknowledgingConsumer;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.EtcdClient;
import dev.trimaran.client.local.ClusterDirectory;
import dev.trimaran.client.text.JsonReader;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.raft.client.KvClientConfig;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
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
          + " Ctrl-C to stop the demo and delete its data."
    },
    footer = {"", "Example:", "  trimaran demo"},
    mixinStandardHelpOptions = true)
public final class DemoCommand implements Callable<Integer> {

  private static final String KEY_HELP =
      "k kill · p pause · c cut the leader · h heal · o open · q quit";
  private static final String FAULT_SECONDS = "15";
  private static final String SHIPMENTS = "$et-OrderShipped";
  private static final String GROUP = "mail";
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final Duration STORE_PAUSE = Duration.ofMillis(100);
  private static final Duration CACHE_PAUSE = Duration.ofMillis(20);

  private static final int NODES = 3;

  /**
   * Maximum number of attempts to start the cluster. A retry can help because another program can
   * take a port after we have found it free.
   */
  private static final int MAX_START_ATTEMPTS = 3;

  private final Console console;
  private final ToIntBiFunction<Console, String[]> subcommands;
  private final List<Thread> threads = new ArrayList<>();
  private final Console silent;
  private Path cluster = Path.of("");
  private @Nullable EventLog log;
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
          "Require TLS, a client certificate and a login on every port, as trimaran up --secure"
              + " does. The browser then needs the client certificate to open the dashboard.")
  boolean isSecure;

  /**
   * Creates the command.
   *
   * @param subcommands runs the command line of another subcommand and returns its exit code
   */
  public DemoCommand(Console console, ToIntBiFunction<Console, String[]> subcommands) {
    this.console = console;
    this.subcommands = subcommands;
    var nowhere = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
    this.silent = new Console(InputStream.nullInputStream(), nowhere, nowhere, false);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    cluster = Files.createTempDirectory("trimaran-demo-");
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
      int exit = start();
      return exit == 0 ? run() : exit;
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
  private int start() throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    new Output(console, OutputFormat.table).updateProgress("starting " + NODES + " nodes ...");
    for (int attempt = 1; ; attempt++) {
      PortChoice ports = PortChoice.choose(NODES, portBase);
      List<String> words =
          new ArrayList<>(
              List.of("up", "--chaos", "--cache-vnodes=256", "--timeout=1h", "--output=json"));
      words.addAll(ports.options());
      if (isSecure) {
        words.add("--secure");
      }
      var out = new ByteArrayOutputStream();
      var err = new ByteArrayOutputStream();
      var captured =
          new Console(
              silent.in(),
              new PrintStream(out, true, UTF_8),
              new PrintStream(err, true, UTF_8),
              false);
      int exit = runSubcommand(captured, words.toArray(String[]::new));
      if (isStopping) {
        throw new InterruptedException();
      }
      if (exit == 0) {
        printSummary(
            (System.nanoTime() - startNanos) / 1e9,
            field(JsonReader.read(out.toByteArray()), "leader"),
            ports.taken());
        return exit;
      }
      boolean isRolledBack = new ClusterDirectory(cluster).endpoints(Service.KV).isEmpty();
      if (attempt == MAX_START_ATTEMPTS || exit != ExitCode.FAILED.number() || !isRolledBack) {
        Object error =
            JsonReader.read(err.toByteArray()) instanceof Map<?, ?> document
                ? document.get("error")
                : null;
        throw TrimaranException.failed(
            field(error, "code"),
            "the demo cannot start: " + field(error, "message"),
            "run trimaran up, which starts the same nodes and keeps their logs");
      }
    }
  }

  private static String field(@Nullable Object document, String name) {
    return document instanceof Map<?, ?> fields ? String.valueOf(fields.get(name)) : "";
  }

  private int run() throws IOException, InterruptedException {
    var events =
        ClientConfigs.remote(
                new ClusterDirectory(cluster).endpoints(Service.EVENTS),
                credentials(Service.EVENTS))
            .withAttemptTimeout(TIMEOUT);
    try (Keyboard keyboard = new Keyboard(console.in())) {
      log = RemoteEventLog.connect(events);
      readModel = new DemoReadModel(log, cluster);
      List<RecordedLoad> loads = startLoads(log);
      startInBackground(new CrashMonitor(cluster, loads, this::printLine)::run);
      for (char key = ' '; key != 'q' && !isStopping; key = keyboard.next()) {
        handleKey(key);
        new Output(console, OutputFormat.table)
            .updateProgress(
                loads.stream().mapToInt(RecordedLoad::writes).sum()
                    + " writes, "
                    + loads.stream().mapToInt(RecordedLoad::errors).sum()
                    + " errors");
      }
    }
    return (isStopping ? ExitCode.INTERRUPTED : ExitCode.OK).number();
  }

  private Credentials credentials(Service service) {
    return new ClusterDirectory(cluster).credentials(service);
  }

  private void printSummary(double seconds, String leader, List<Integer> taken) {
    String command = System.getProperty("trimaran.command", "./trimaran");

    printLine(String.format(Locale.ROOT, "✓ 3 nodes up in %.1f s    leader %s", seconds, leader));
    printLine("  Dashboard  " + new ClusterDirectory(cluster).dashboard());
    printLine(
        "  etcd API   %s    Redis %s    KurrentDB %s"
            .formatted(
                new ClusterDirectory(cluster).endpoints(Service.KV).getFirst(),
                new ClusterDirectory(cluster).endpoints(Service.CACHE).getFirst(),
                new ClusterDirectory(cluster).endpoints(Service.EVENTS).getFirst()));
    if (!taken.isEmpty()) {
      printLine(
          "  Ports in use by another program, replaced by free ones: "
              + taken.stream().map(String::valueOf).collect(Collectors.joining(", ")));
    }
    if (isSecure) {
      printLine("  Security   every port requires TLS; see certs and passwords in " + cluster);
    }
    printLine("  Try:  " + command + " fault slow n2 --dir " + cluster);
    printLine("  " + KEY_HELP);
  }

  private List<RecordedLoad> startLoads(EventLog log) {
    var keys =
        KvClientConfig.of(new ClusterDirectory(cluster).endpoints(Service.KV)).withTimeout(TIMEOUT);
    var store = new DemoKeys(new EtcdClient(keys, credentials(Service.KV)));
    var cache =
        new DemoCache(
            new ClusterDirectory(cluster).endpoints(Service.CACHE), credentials(Service.CACHE));
    Map<String, RecordedLoad> loads =
        Map.of(
            "kv", new RecordedLoad(store, STORE_PAUSE),
            "cache", new RecordedLoad(cache, CACHE_PAUSE),
            "events", new RecordedLoad(new DemoOrders(log), STORE_PAUSE));
    for (RecordedLoad load : loads.values()) {
      startInBackground(load::run);
      startInBackground(load::runChecks);
    }
    startInBackground(new DemoReport(cluster, loads)::run);
    startInBackground(this::consumeShipments);
    return List.copyOf(loads.values());
  }

  private void consumeShipments() {
    createGroup();
    if (!isStopping) {
      List<String> endpoints = new ClusterDirectory(cluster).endpoints(Service.EVENTS);
      new AcknowledgingConsumer(endpoints, credentials(Service.EVENTS), SHIPMENTS, GROUP).run();
    }
  }

  /**
   * Creates the demo's consumer group, retrying until it exists. An "already exists" error (which
   * has the exit code NOT_FOUND) counts as success, because an attempt that timed out may have
   * created the group.
   */
  private void createGroup() {
    int exit = ExitCode.FAILED.number();
    while (!isStopping && exit != 0 && exit != ExitCode.NOT_FOUND.number()) {
      exit =
          runSubcommand(silent, "sub", "create", SHIPMENTS, GROUP, "--from=start", "--timeout=60");
      LockSupport.parkNanos(TIMEOUT.toNanos());
    }
  }

  /** Runs a task on a daemon thread, and ignores failures that occur during shutdown. */
  private void startInBackground(Runnable work) {
    Runnable task =
        () -> {
          try {
            work.run();
          } catch (RuntimeException e) {
            if (!isStopping) {
              throw e;
            }
          }
        };
    threads.add(Thread.ofPlatform().daemon().start(task));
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
    new Output(console, OutputFormat.table).updateProgress("");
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
      new ProcessBuilder(
              System.getProperty("os.name", "").startsWith("Mac") ? "open" : "xdg-open", url)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException _) {
      printLine("open " + url + " in a browser");
    }
  }

  private int runSubcommand(Console on, String... words) {
    Stream<String> all = Stream.concat(Stream.of(words), Stream.of("--dir", cluster.toString()));
    return subcommands.applyAsInt(on, all.toArray(String[]::new));
  }

  private synchronized void printLine(String line) {
    if (isStopping) {
      return;
    }
    new Output(console, OutputFormat.table).updateProgress("");
    console.out().println(line);
    console.out().flush();
  }

  /** Stops the workloads, the read model and the nodes, and then deletes the demo's directory. */
  private void cleanUp() {
    isStopping = true;
    threads.forEach(Thread::interrupt);
    new Output(console, OutputFormat.table).updateProgress("");
    try {
      try {
        if (log != null) {
          log.close();
        }
        if (readModel != null) {
          readModel.close();
        }
      } finally {
        LocalCluster.destroy(cluster);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
