package dev.trimaran.benchmarks.library;

import dev.trimaran.benchmarks.harness.Reading;
import dev.trimaran.benchmarks.library.child.Child;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.machine.Memory;
import dev.trimaran.benchmarks.process.Executables;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.io.loopback.FreePorts;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** A JVM that runs one library, and receives requests through its standard input. */
public final class ChildJvm {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private static final List<String> JVM_FLAGS =
      List.of(
          "-XX:+UseG1GC",
          "-Xmx2g",
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow",
          "-Dtrimaran.log.level=warn",
          "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn");

  private final ServerGroup group;
  private final ServerProcess process;
  private int repliesRead;

  /** Starts the JVM in the group, and waits until the library is ready. */
  public ChildJvm(
      ServerGroup group, Child.Kind kind, String classPath, String adapter, List<String> flags)
      throws IOException, InterruptedException {
    this.group = group;
    String directory = group.directory().toString();
    process = group.server("child");
    // The competitors unpack native libraries and write logs, which must be deleted with the group.
    process.start(
        Program.of("child", List.of(Executables.java()))
            .with(JVM_FLAGS)
            .with(flags)
            .with("-Djava.io.tmpdir=" + directory, "-Duser.home=" + directory)
            .with(
                "-cp",
                String.join(
                    File.pathSeparator,
                    // An earlier release has its own Child, which lacks the newer loads.
                    Executables.location(Child.class),
                    classPath,
                    Executables.location(Histogram.class)))
            .with(Child.class.getName(), kind.name(), adapter, directory)
            .with(FreePorts.pick(kind.ports()).stream().map(String::valueOf).toList()));
    awaitReply("the library is ready");
  }

  /** Sends a request other than a measurement, and returns the reply. */
  public String ask(String request) throws IOException, InterruptedException {
    process.writeLine(request);
    return awaitReply("the request \"" + request + "\" has completed");
  }

  public Reading measure(int concurrency, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws IOException, InterruptedException {
    process.writeLine(concurrency + " " + ramp.toMillis() + " " + window.toMillis());
    Thread.sleep(ramp);
    probe.opened();
    Thread.sleep(window);
    probe.closed();
    double[] values =
        Stream.of(awaitReply("the measurement has ended").split(" "))
            .mapToDouble(Double::parseDouble)
            .toArray();
    return new Reading(values[0], values[1], values[2], 0, "");
  }

  long residentBytes() throws IOException {
    return Memory.resident(process.pid());
  }

  private String awaitReply(String goal) throws IOException, InterruptedException {
    group.await(goal, TIMEOUT, Duration.ofMillis(10), () -> replies().size() > repliesRead);
    return replies().get(repliesRead++);
  }

  /** Returns the complete replies among the lines that the child and its libraries have printed. */
  private List<String> replies() throws IOException {
    return process.log().stream()
        .map(Child.REPLY::matcher)
        .filter(Matcher::find)
        .map(reply -> reply.group(1))
        .toList();
  }
}
