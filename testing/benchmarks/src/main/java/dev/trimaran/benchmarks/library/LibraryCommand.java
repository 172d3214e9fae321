package dev.trimaran.benchmarks.library;

import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.Schedule;
import dev.trimaran.benchmarks.harness.ScheduleOptions;
import dev.trimaran.benchmarks.harness.SuiteCommand;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.library.child.Child;
import dev.trimaran.benchmarks.process.Executables;
import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A suite that runs each library in a child JVM. */
abstract class LibraryCommand extends SuiteCommand {

  /** The package of the adapters that are built with the competitors. */
  static final String ADAPTERS = "dev.trimaran.benchmarks.competitors.";

  /** Starts any servers that a child needs, and returns the child's JVM flags. */
  interface Setup {
    List<String> prepare(ServerGroup group) throws IOException, InterruptedException;
  }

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

  private final String ownAdapter;
  private final List<Library> libraries;

  LibraryCommand(Class<?> ownAdapter, List<Library> libraries) {
    this(ownAdapter.getName(), libraries);
  }

  LibraryCommand(String ownAdapter, List<Library> libraries) {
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
        String adapter = ADAPTERS + library.adapter();
        return contender(
            name,
            jarVersion(library.jar()),
            jars.resolve("*").toString(),
            adapter,
            _ -> library.flags());
      }
    }
    Launcher launcher = launcher(name);
    return contender(name, launcher.version(), launcher.classPath(), ownAdapter, _ -> List.of());
  }

  final Contender contender(
      String name, String version, String classPath, String adapter, Setup setup) {
    return new Contender(
        (version + " " + String.join(" ", jvmOptions)).strip(),
        true,
        turn -> {
          ServerGroup group = turn.newGroup();
          List<String> flags =
              Stream.concat(setup.prepare(group).stream(), jvmOptions.stream()).toList();
          measure(name, new ChildJvm(group, kind(), classPath, adapter, flags), turn);
        });
  }

  final String jarPath(String jar) throws IOException {
    return jars.resolve(jar).resolveSibling(jarVersion(jar) + ".jar").toString();
  }

  /** Returns the name and version of a competitor's jar, which may be in a subdirectory. */
  final String jarVersion(String jar) throws IOException {
    return Executables.jarVersion(
        jars.resolve(jar).resolveSibling(""),
        Path.of(jar).getFileName() + "-",
        "build it with ./build -q -f testing/benchmarks/competitors/pom.xml package, or specify"
            + " --libraries DIR");
  }
}
