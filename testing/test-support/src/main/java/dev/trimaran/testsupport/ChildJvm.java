package dev.trimaran.testsupport;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Command lines for the JVMs that tests start. A heap size has the form {@code 512m}. */
public final class ChildJvm {

  private static final String SERIAL_GC = "-XX:+UseSerialGC";

  private ChildJvm() {}

  /**
   * Returns the command to which a test appends {@code server} or {@code etcd}. CI names the built
   * launcher in the property {@code test.launcher}, because its AOT cache shortens every start.
   */
  public static List<String> server(String heap) {
    String launcher = System.getProperty("test.launcher", "");
    return launcher.isEmpty() ? java("dev.trimaran.server.Main", heap) : launcher(launcher, heap);
  }

  /**
   * Returns the launcher with only the JVM flags that users get, which include the optimizing
   * compiler and G1. The result is empty unless the property {@code test.launcher} is set.
   */
  public static Optional<List<String>> shippedServer() {
    return Optional.ofNullable(System.getProperty("test.launcher"))
        .map(path -> List.of("env", "TRIMARAN_NO_BUILD=1", "TRIMARAN_JAVA_OPTS=", path));
  }

  /** Like {@link #server}, but with the launcher's collector, for tests that fill the heap. */
  public static List<String> serverWithG1(String heap) {
    String launcher = System.getProperty("test.launcher", "");
    List<String> command = new ArrayList<>(server(heap));
    if (launcher.isEmpty()) {
      command.set(command.indexOf(SERIAL_GC), "-XX:+UseG1GC");
      command.addAll(1, List.of("-XX:+UseCompactObjectHeaders", "-XX:+ExitOnOutOfMemoryError"));
    } else {
      command.replaceAll(word -> word.replace(SERIAL_GC + " ", ""));
    }
    return List.copyOf(command);
  }

  /** Returns the command that runs a built launcher. {@code env} keeps the process ID. */
  public static List<String> launcher(String path, String heap) {
    return List.of(
        "env", "TRIMARAN_NO_BUILD=1", "TRIMARAN_JAVA_OPTS=" + String.join(" ", flags(heap)), path);
  }

  /** Returns the command that runs a main class from the test's class path. */
  public static List<String> java(String mainClass, String heap) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(flags(heap));
    command.add("-XX:-BytecodeVerificationRemote");
    command.add("--enable-native-access=ALL-UNNAMED");
    command.add("--sun-misc-unsafe-memory-access=allow");
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass));
    return List.copyOf(command);
  }

  /**
   * These JVMs exit too soon to benefit from the optimizing compiler, or from compiling all the
   * code that the AOT training used.
   */
  private static List<String> flags(String heap) {
    return List.of(
        "-Xmx" + heap,
        SERIAL_GC,
        "-XX:TieredStopAtLevel=1",
        "-XX:-UsePerfData",
        "-XX:+IgnoreUnrecognizedVMOptions", // Only Linux has the next option.
        "-XX:+UseTransparentHugePages",
        "-Xlog:pagesize=off",
        "-XX:MetaspaceSize=256m", // See startup_flags in .ci/lib.sh.
        "-XX:ReservedCodeCacheSize=240m",
        "-XX:+UnlockDiagnosticVMOptions",
        "-XX:ArchiveRelocationMode=0",
        "-XX:-AOTReplayTraining");
  }
}
