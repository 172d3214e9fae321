package dev.trimaran.benchmarks.library;

import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.Schedule;
import dev.trimaran.benchmarks.harness.ScheduleOptions;
import dev.trimaran.benchmarks.harness.SuiteCommand;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.library.child.Child;
import dev.trimaran.benchmarks.process.Executables;
import dev.trimaran.benchmarks.process.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A suite that runs each library in a child JVM. */
abstract class LibraryCommand extends SuiteCommand {

  /**
   * A competitor.
   *
   * @param jar the name of its main jar, without the version
   * @param adapter the simple name of its adapter class
   * @param flags the JVM flags that it needs
   */
  record Library(String name, String jar, String adapter, List<String> flags) {
    Library(String name, String jar, String adapter) {
      this(name, jar, adapter, List.of());
    }
  }

  @Mixin private final ScheduleOptions durations = new ScheduleOptions();

  @Option(
      names = "--libraries",
      paramLabel = "DIR",
      description =
          "Directory of the competitors' jars (default: testing/benchmarks/competitors/target/lib).")
  private Path jars = Launcher.inCheckout("testing/benchmarks/competitors/target/lib");

  @Option(
      names = "--jvm-option",
      paramLabel = "FLAG",
      description =
          "Additional flag for the JVM of every library, for example to record a profile. May be repeated.")
  private List<String> jvmOptions = List.of();

  private final Class<?> ownAdapter;
  private final List<Library> libraries;

  LibraryCommand(Class<?> ownAdapter, List<Library> libraries) {
    this.ownAdapter = ownAdapter;
    this.libraries = libraries;
  }

  /** Measures the rows of a library that has just become ready. */
  abstract void measure(String program, ChildJvm child, Turn turn)
      throws IOException, InterruptedException;

  /** Returns the load that the child runs. */
  abstract Child.Kind kind();

  @Override
  public List<String> programs() {
    return Stream.concat(Stream.of(TRIMARAN, RELEASED), libraries.stream().map(Library::name))
        .toList();
  }

  @Override
  protected List<String> competitors() {
    return libraries.stream().map(Library::name).toList();
  }

  @Override
  protected Schedule schedule() {
    return durations.schedule(isQuick(), null, 0.1);
  }

  @Override
  protected Contender contender(String name) throws IOException {
    for (Library library : libraries) {
      if (library.name().equals(name)) {
        String adapter = "dev.trimaran.benchmarks.competitors." + library.adapter();
        return contender(
            name,
            jarVersion(library.jar()),
            jars.resolve("*").toString(),
            adapter,
            library.flags());
      }
    }
    Launcher launcher = launcher(name);
    return contender(
        name, launcher.version(), launcher.classPath(), ownAdapter.getName(), List.of());
  }

  private Contender contender(
      String name, String version, String classPath, String adapter, List<String> ownFlags) {
    List<String> flags = Stream.concat(ownFlags.stream(), jvmOptions.stream()).toList();
    return new Contender(
        (version + " " + String.join(" ", jvmOptions)).strip(),
        true,
        turn ->
            measure(name, new ChildJvm(turn.newGroup(), kind(), classPath, adapter, flags), turn));
  }

  /** Returns the name and version of a competitor's jar. */
  final String jarVersion(String jar) throws IOException {
    return Executables.jarVersion(
        jars,
        jar + "-",
        "build it with ./build -q -f testing/benchmarks/competitors/pom.xml package, or specify"
            + " --libraries DIR");
  }
}
