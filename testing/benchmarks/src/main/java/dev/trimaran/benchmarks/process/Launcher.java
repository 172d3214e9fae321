package dev.trimaran.benchmarks.process;

import dev.trimaran.chaos.process.cluster.Program;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The {@code trimaran} script of a checkout or of an unpacked archive. */
public record Launcher(Path path, String version) {

  /** A build during a benchmark would distort it. */
  static final Map<String, String> NO_BUILD = Map.of("TRIMARAN_NO_BUILD", "1");

  /** Reading a version starts a JVM, so each version is read only once. */
  private static final Map<String, Launcher> KNOWN = new ConcurrentHashMap<>();

  /** Returns the launcher at a path or, if the path is empty, the one that started this process. */
  public static Launcher of(String path) throws IOException {
    Launcher launcher = KNOWN.get(path);
    if (launcher == null) {
      Path script = path.isEmpty() ? own() : Path.of(path).toAbsolutePath();
      String remedy = "specify the path of a trimaran script with --trimaran or --released";
      launcher = new Launcher(script, Executables.version(script.toString(), remedy));
      KNOWN.put(path, launcher);
    }
    return launcher;
  }

  private static Path own() {
    return Path.of(System.getProperty("trimaran.launcher", "trimaran")).toAbsolutePath();
  }

  /** Resolves a path against the checkout from which this process was started. */
  public static Path inCheckout(String relative) {
    return own().resolveSibling(relative);
  }

  /** Returns a subcommand of this launcher. */
  public Program command(String subcommand) {
    return new Program(
        "trimaran", List.of(path.toString(), subcommand), NO_BUILD, Program.Flags.EVENTS);
  }

  /** Returns the class path that holds this version's libraries. */
  public String classPath() throws IOException {
    if (path.equals(own())) {
      return System.getProperty("java.class.path");
    }
    Path script = path.toRealPath();
    Path base = script.resolveSibling("cli/target/launch");
    boolean isCheckout = Files.exists(base.resolve("current"));
    Path root = isCheckout ? base : script.resolveSibling("..");
    Path list =
        root.resolve(isCheckout ? Files.readString(base.resolve("current")).strip() : "lib")
            .resolve("jars");
    if (!Files.exists(list)) {
      throw new IOException(
          "the libraries of " + path + " were not found, because " + list + " does not exist");
    }
    return Files.readAllLines(list).stream()
        .map(jar -> root.resolve(jar).toString())
        .collect(Collectors.joining(File.pathSeparator));
  }
}
