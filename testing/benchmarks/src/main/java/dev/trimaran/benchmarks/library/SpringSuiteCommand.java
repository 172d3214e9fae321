package dev.trimaran.benchmarks.library;

import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.library.child.Child;
import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Row;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A suite that runs one Spring Boot application with each cache. */
abstract class SpringSuiteCommand extends LibraryCommand {

  private static final String ADAPTER = "SpringCaches";

  private final List<String> workloads;

  /** Takes the competitor's name and main jar, and requests for {@code CachedCalls}. */
  SpringSuiteCommand(String competitor, String jar, List<String> workloads) {
    super(ADAPTERS + ADAPTER, List.of(new Library(competitor, jar, ADAPTER)));
    this.workloads = workloads;
  }

  /** Returns the application with a program's cache, which the setup configures. */
  final Contender application(String name, String version, Setup setup) throws IOException {
    List<String> classPath = new ArrayList<>();
    if (competitors().contains(name)) {
      classPath.addAll(List.of(jarPath("caffeine"), jarPath("slf4j-api"), jarPath("slf4j-simple")));
    } else {
      classPath.addAll(List.of(launcher(name).classPath(), starter(launcher(name))));
    }
    classPath.add(Path.of(jarPath("spring/spring-boot")).resolveSibling("*").toString());
    classPath.add(jarPath("benchmarks-competitors"));
    return contender(
        name,
        version + " in " + jarVersion("spring/spring-boot"),
        String.join(File.pathSeparator, classPath),
        ADAPTERS + ADAPTER,
        setup);
  }

  /** The launcher's class path omits the starter, which is not part of the distribution. */
  private static String starter(Launcher launcher) throws IOException {
    Path classes = launcher.path().resolveSibling("api/spring-boot/target/classes");
    if (!Files.isDirectory(classes)) {
      throw new IOException(
          "the Spring Boot starter was not found in "
              + classes
              + "; in a checkout of that version, run"
              + " ./build -q -pl api/spring-boot -am -DskipTests package");
    }
    return classes.toString();
  }

  @Override
  protected List<Row> rows() {
    return workloads.stream().map(SpringSuiteCommand::row).toList();
  }

  private static Row row(String workload) {
    return Row.of(workload.replace(":", ", "), Metric.PER_SECOND);
  }

  @Override
  Child.Kind kind() {
    return Child.Kind.SPRING;
  }

  @Override
  void measure(String program, ChildJvm child, Turn turn) throws IOException, InterruptedException {
    turn.markReady();
    turn.measure(
        workloads,
        SpringSuiteCommand::row,
        (workload, ramp, window, probe) -> {
          child.ask(workload);
          return child.measure(1, ramp, window, probe);
        });
  }

  @Override
  protected String method() {
    return "One thread calls a @Cacheable method. The list has 20 mutable objects of five fields. Hits"
        + " use 256 keys, and each miss uses a new key. Every result, hit and miss is verified.";
  }
}
