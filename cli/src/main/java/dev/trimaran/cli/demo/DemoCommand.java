package dev.trimaran.cli.demo;

import java.util.ArrayList;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import dev.trimaran.cli.output.Console;
import java.time.Duration;
import dev.trimaran.cli.etcd.EtcdClient;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.cli.model.ExitCode;
import java.nio.file.Files;
import java.io.IOException;
import java.io.InputStream;
import dev.trimaran.raft.client.KvClientConfig;
import java.util.List;
import dev.trimaran.cli.cluster.LocalCluster;
import java.util.Locale;
import dev.trimaran.cli.output.Output;
import dev.trimaran.cli.output.OutputFormat;
import java.io.OutputStream;
import java.nio.file.Path;
import java.io.PrintStream;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import java.util.stream.Stream;
import java.util.function.ToIntBiFunction;
import static java.nio.charset.StandardCharsets.UTF_8;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran demo}. */
@Command(
    name = "demo",
    description = {
      "Three nodes of all three systems under a gentle load, the dashboard, and keys to break them.",
      "All lives in a temporary directory, and is gone after q or Ctrl-C."
    },
    mixinStandardHelpOptions = true)
public final class DemoCommand implements Callable<Integer> {

  private static final String KEYS = "k kill · p pause · c cut the leader · h heal · o open · q quit";
  private static final String FAULT_SECONDS = "15";
  private static final Duration PATIENCE = Duration.ofSeconds(2);
  private static final Duration STORE_PAUSE = Duration.ofMillis(100);
  private static final Duration CACHE_PAUSE = Duration.ofMillis(20);

  private final Console console;
  private final ToIntBiFunction<Console, String[]> verbs;
  private final List<Thread> threads = new ArrayList<>();
  private final Console silent;
  private Path cluster = Path.of("");

  @Option(
      names = "--port-base",
      paramLabel = "P",
      description = "Moves all ports, as for up (default: 2379).")
  int portBase = 2379;

  /**
   * Does nothing yet.
   *
   * @param verbs runs the words of another verb, and returns its exit code
   */
  public DemoCommand(Console console, ToIntBiFunction<Console, String[]> verbs) {
    this.console = console;
    this.verbs = verbs;
    var nowhere = new PrintStream(OutputStream.nullOutputStream(), false, UTF_8);
    this.silent = new Console(InputStream.nullInputStream(), nowhere, nowhere, false);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    cluster = Files.createTempDirectory("trimaran-demo-");
    CompletableFuture<Void> tidy = new CompletableFuture<>();
    Thread main = Thread.currentThread();
    Runnable atSignal =
        () -> {
          main.interrupt();
          tidy.join();
        };
    Runtime.getRuntime().addShutdownHook(new Thread(atSignal));
    try {
      return run();
    } catch (InterruptedException _) {
      return ExitCode.INTERRUPTED.number();
    } finally {
      try {
        tidy();
      } finally {
        tidy.complete(null);
      }
    }
  }

  private int run() throws IOException, InterruptedException {
    long began = System.nanoTime();
    var errors = new Console(silent.in(), silent.out(), console.err(), console.terminal());
    int exit = verb(errors, "up", "--chaos", "--cache-vnodes=256", "--port-base=" + portBase);
    if (exit != 0) {
      return exit;
    }
    var events =
        RemoteConfig.of(String.join(",", LocalCluster.eventsEndpoints(cluster)))
            .withAttemptTimeout(PATIENCE);
    greet((System.nanoTime() - began) / 1e9);
    try (EventLog log = RemoteEventLog.connect(events);
        Keyboard keyboard = new Keyboard(console.in())) {
      List<RecordedLoad> loads = startLoads(log);
      start(new Coroner(cluster, loads, this::say)::run);
      for (char key = ' '; key != 'q'; key = keyboard.next()) {
        obey(key);
        new Output(console, OutputFormat.table)
            .rewrite(
                loads.stream().mapToInt(RecordedLoad::writes).sum()
                    + " writes, "
                    + loads.stream().mapToInt(RecordedLoad::errors).sum()
                    + " errors");
      }
    }
    return ExitCode.OK.number();
  }

  private void greet(double seconds) {
    String command = System.getProperty("trimaran.command", "./trimaran");
    String leader = LocalCluster.leader(cluster).orElse("unknown");
    say(String.format(Locale.ROOT, "✓ 3 nodes up in %.1f s    leader %s", seconds, leader));
    say("  Dashboard  " + LocalCluster.dashboard(cluster));
    say(
        "  etcd API   %s    Redis %s    KurrentDB %s"
            .formatted(
                LocalCluster.endpoints(cluster).getFirst(),
                LocalCluster.cacheEndpoints(cluster).getFirst(),
                LocalCluster.eventsEndpoints(cluster).getFirst()));
    say("  Try:  " + command + " fault slow n2 --dir " + cluster);
    say("  " + KEYS);
  }

  private List<RecordedLoad> startLoads(EventLog log) throws IOException {
    var keys = KvClientConfig.of(LocalCluster.endpoints(cluster)).withTimeout(PATIENCE);
    List<RecordedLoad> loads =
        List.of(
            new RecordedLoad(new DemoKeys(new EtcdClient(keys)), STORE_PAUSE),
            new RecordedLoad(new DemoCache(LocalCluster.cacheEndpoints(cluster)), CACHE_PAUSE),
            new RecordedLoad(new DemoOrders(log), STORE_PAUSE));
    loads.forEach(load -> start(load::run));
    Path projection = Files.writeString(cluster.resolve("orders.sql"), DemoOrders.PROJECTION);
    String database = "jdbc:sqlite:" + cluster.resolve("orders.db");
    start(() -> {
      verb(silent, "sub", "create", "$et-OrderShipped", "mail", "--from=start", "--timeout=60");
      verb(silent, "proj", "run", projection.toString(), "--db", database, "--timeout=60");
    });
    return loads;
  }

  private void start(Runnable work) {
    threads.add(Thread.ofPlatform().daemon().start(work));
  }

  private void obey(char key) {
    switch (key) {
      case 'k' -> fault(silent, "kill", "leader");
      case 'p' -> fault(console, "pause", "leader");
      case 'c' -> fault(console, "cut", "leader");
      case 'h' -> fault(console, "heal", "");
      case 'o' -> open();
      default -> {}
    }
  }

  private void fault(Console told, String fault, String node) {
    new Output(console, OutputFormat.table).rewrite("");
    var errors = new Console(silent.in(), told.out(), console.err(), false);
    verb(errors, "fault", fault, node, "--for", FAULT_SECONDS);
  }

  private void open() {
    String url = LocalCluster.dashboard(cluster);
    try {
      new ProcessBuilder(System.getProperty("os.name", "").startsWith("Mac") ? "open" : "xdg-open", url)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException _) {
      say("open " + url + " in a browser");
    }
  }

  private int verb(Console on, String... words) {
    Stream<String> all = Stream.concat(Stream.of(words), Stream.of("--dir", cluster.toString()));
    return verbs.applyAsInt(on, all.toArray(String[]::new));
  }

  private synchronized void say(String line) {
    new Output(console, OutputFormat.table).rewrite("");
    console.out().println(line);
    console.out().flush();
  }

  private void tidy() throws IOException {
    boolean _ = Thread.interrupted();
    threads.forEach(Thread::interrupt);
    new Output(console, OutputFormat.table).rewrite("");
    LocalCluster.destroy(cluster);
  }
}
