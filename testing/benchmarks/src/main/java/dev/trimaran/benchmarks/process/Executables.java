package dev.trimaran.benchmarks.process;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Locates programs and reads their versions. */
public final class Executables {

  private static final Duration VERSION_TIMEOUT = Duration.ofSeconds(60);

  private Executables() {}

  /** Returns the {@code java} executable of this JVM. */
  public static String java() {
    return Path.of(System.getProperty("java.home"), "bin", "java").toString();
  }

  /**
   * Returns the name of the jar that consists of a prefix and a version, without its extension.
   *
   * @param remedy explains how to get the jar, for the error message
   */
  public static String jarVersion(Path directory, String prefix, String remedy) throws IOException {
    try (Stream<Path> files =
        Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches(Pattern.quote(prefix) + "[0-9].*\\.jar"))
          .map(name -> name.replace(".jar", ""))
          .findFirst()
          .orElseThrow(() -> new IOException(prefix + "*.jar was not found; " + remedy));
    }
  }

  /** Returns the executable with the given path, or the first one with that name on the PATH. */
  public static Optional<Path> find(String program) {
    String search = System.getenv().getOrDefault("PATH", "");
    Stream<Path> candidates =
        program.contains("/")
            ? Stream.of(Path.of(program))
            : Pattern.compile(File.pathSeparator)
                .splitAsStream(search)
                .map(each -> Path.of(each, program));
    return candidates.filter(Files::isRegularFile).filter(Files::isExecutable).findFirst();
  }

  /**
   * Returns the first line that a program prints for {@code --version}.
   *
   * @param remedy explains how to get the program, for the error message
   */
  public static String version(String program, String remedy) throws IOException {
    if (find(program).isEmpty()) {
      throw new IOException(program + " was not found; " + remedy);
    }
    var builder = new ProcessBuilder(program, "--version").redirectErrorStream(true);
    builder.environment().putAll(Launcher.NO_BUILD);
    Process process = builder.start();
    try {
      if (!process.waitFor(VERSION_TIMEOUT)) {
        throw new IOException(program + " --version did not finish; " + remedy);
      }
      String line = Objects.requireNonNullElse(process.inputReader().readLine(), "").strip();
      if (process.exitValue() != 0) {
        throw new IOException(program + " --version failed: " + line);
      }
      return line;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for " + program, e);
    } finally {
      process.destroyForcibly();
    }
  }

  /** Returns the jar or directory from which a class was loaded. */
  public static String location(Class<?> type) throws IOException {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    } catch (URISyntaxException e) {
      throw new IOException("cannot locate the jar of " + type, e);
    }
  }
}
