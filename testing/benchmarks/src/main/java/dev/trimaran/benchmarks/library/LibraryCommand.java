package dev.trimaran.benchmarks.library;

import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.Reading;
import dev.trimaran.benchmarks.harness.Schedule;
import dev.trimaran.benchmarks.harness.ScheduleOptions;
import dev.trimaran.benchmarks.harness.SuiteCommand;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.library.child.Child;
import dev.trimaran.benchmarks.process.Executables;
import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.io.loopback.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts a library in a child JVM, and requests each measurement through its standard input. */
abstract class LibraryCommand extends SuiteCommand {

  private static final Duration TIMEOUT = Duration.ofSeconds(45);
  private static final int PORTS = 3;

  private static final List<String> JVM_FLAGS =
      List.of(
          "-XX:+UseG1GC",
          "-Xmx2g",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow");

  /**
   * A competitor.
   *
   * @param jar the name of its main jar, without the version
   * @param adapter the simple name of its adapter class
   */
  record Library(String name, String jar, String adapter) {}

  @Mixin private final ScheduleOptions durations = new ScheduleOptions();

  @Option(
      names = "--libraries",
      paramLabel = "DIR",
      description =
          "Directory of the competitors' jars (default: testing/benchmarks/competitors/target/lib).")
  private Path jars = Launcher.inCheckout("testing/benchmarks/competitors/target/lib");

  private final Class<?> ownAdapter;
  private final List<Library> libraries;

  LibraryCommand(Class<?> ownAdapter, List<Library> libraries) {
    this.ownAdapter = ownAdapter;
    this.libraries = libraries;
  }

  /** Returns the numbers of threads or of requests in flight. */
  abstract List<Integer> concurrencies();

  abstract Row row(int concurrency);

  /** Returns the load that the child runs. */
  abstract Child.Kind kind();

  @Override
  public List<String> programs() {
    return Stream.concat(Stream.of(TRIMARAN, RELEASED), competitors().stream()).toList();
  }

  @Override
  protected List<String> competitors() {
    return libraries.stream().map(Library::name).toList();
  }

  @Override
  protected List<Row> rows() {
    return concurrencies().stream().map(this::row).toList();
  }

  @Override
  protected Schedule schedule() {
    return durations.schedule(isQuick(), null, 0.1);
  }

  @Override
  protected Contender contender(String name) throws IOException {
    for (Library library : libraries) {
      if (library.name().equals(name)) {
        String version =
            Executables.jarVersion(
                jars,
                library.jar() + "-",
                "build it with ./build -q -f testing/benchmarks/competitors/pom.xml package, or specify"
                    + " --libraries DIR");
        String adapter = "dev.trimaran.benchmarks.competitors." + library.adapter();
        return new Contender(
            version, true, turn -> measure(jars.resolve("*").toString(), adapter, turn));
      }
    }
    Launcher launcher = launcher(name);
    return new Contender(
        launcher.version(),
        true,
        turn -> measure(launcher.classPath(), ownAdapter.getName(), turn));
  }

  private void measure(String classPath, String adapter, Turn turn)
      throws IOException, InterruptedException {
    ServerGroup group = turn.newGroup();
    String directory = group.directory().toString();
    ServerProcess child = group.server("child");
    // The competitors unpack native libraries and write logs, which must be deleted with the group.
    child.start(
        Program.of("child", List.of(Executables.java()))
            .with(JVM_FLAGS)
            .with(
                "-Djava.io.tmpdir=" + directory,
                "-Duser.home=" + directory,
                "-Dtrimaran.log.level=warn")
            .with("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn")
            .with(
                "-cp",
                String.join(
                    File.pathSeparator,
                    classPath,
                    location(Child.class),
                    location(Histogram.class)))
            .with(Child.class.getName(), kind().name(), adapter, directory)
            .with(FreePorts.pick(PORTS).stream().map(String::valueOf).toList()));
    group.await("the library is ready", TIMEOUT, () -> !replies(child).isEmpty());
    turn.markReady();
    turn.measure(
        concurrencies(),
        this::row,
        (concurrency, ramp, window, probe) -> {
          int earlier = replies(child).size();
          child.writeLine(concurrency + " " + ramp.toMillis() + " " + window.toMillis());
          Thread.sleep(ramp);
          probe.opened();
          Thread.sleep(window);
          probe.closed();
          group.await(
              "the measurement has ended",
              TIMEOUT,
              Duration.ofMillis(10),
              () -> replies(child).size() > earlier);
          double[] values =
              Stream.of(replies(child).getLast().split(" "))
                  .mapToDouble(Double::parseDouble)
                  .toArray();
          return new Reading(values[0], values[1], values[2], 0, "");
        });
  }

  /** Returns the complete replies among the lines that the child and its libraries have printed. */
  private static List<String> replies(ServerProcess child) throws IOException {
    return child.log().stream()
        .map(Child.REPLY::matcher)
        .filter(Matcher::find)
        .map(reply -> reply.group(1))
        .toList();
  }

  private static String location(Class<?> type) throws IOException {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    } catch (URISyntaxException e) {
      throw new IOException("cannot locate the jar of " + type, e);
    }
  }
}
