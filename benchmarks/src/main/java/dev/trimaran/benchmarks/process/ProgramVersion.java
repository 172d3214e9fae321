package dev.trimaran.benchmarks.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Locates programs and reads their versions. */
public final class ProgramVersion {

  private ProgramVersion() {}

  /**
   * Runs a command and returns the first line of its output.
   *
   * @throws IOException if the program cannot be started
   */
  public static String firstLine(List<String> command) throws IOException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return out.lines().findFirst().orElse("").strip();
  }

  /**
   * Returns the path of the {@code trimaran} launcher script, after checking that it is executable.
   *
   * @param launcher the path, or empty for the launcher that started this process
   */
  public static String launcher(String launcher) throws IOException {
    String path = launcher.isEmpty() ? System.getProperty("trimaran.launcher", "") : launcher;
    if (path.isEmpty() || !Files.isExecutable(Path.of(path))) {
      throw new IOException(
          "the launcher of Trimaran was not found ("
              + (path.isEmpty() ? "no path is known" : path)
              + "); run the benchmark with ./trimaran bench, or specify --trimaran PATH");
    }
    return path;
  }

  /**
   * Returns the path of an earlier release's launcher script, after checking that it is executable.
   *
   * @throws IOException if the path is empty or not executable
   */
  public static String released(String launcher) throws IOException {
    if (launcher.isEmpty()) {
      throw new IOException(
          "comparing with \"released\" requires --released PATH, the trimaran script in a checkout"
              + " of that release");
    }
    return launcher(launcher);
  }
}
