package dev.trimaran.benchmarks.cluster;

import dev.trimaran.benchmarks.process.ProgramVersion;
import java.io.IOException;
import java.util.List;

/**
 * A key-value server program that accepts etcd's flags.
 *
 * @param name the name used in reports
 * @param version the version that the program reports
 * @param command the command line without the flags
 */
public record KvProgram(String name, String version, List<String> command) {

  public KvProgram {
    command = List.copyOf(command);
  }

  /**
   * Returns the current Trimaran server.
   *
   * @param launcher the path of the launcher, or empty for the launcher that started this process
   */
  public static KvProgram trimaran(String launcher) throws IOException {
    return launched("trimaran", ProgramVersion.launcher(launcher));
  }

  /**
   * Returns an earlier release of Trimaran.
   *
   * @param launcher the path of that release's launcher
   */
  public static KvProgram released(String launcher) throws IOException {
    return launched("released", ProgramVersion.released(launcher));
  }

  private static KvProgram launched(String name, String path) throws IOException {
    return new KvProgram(
        name, ProgramVersion.firstLine(List.of(path, "--version")), List.of(path, "etcd"));
  }

  /**
   * Returns the locally installed etcd.
   *
   * @param binary the path or name of the executable
   */
  public static KvProgram etcd(String binary) throws IOException {
    try {
      return new KvProgram(
          "etcd", ProgramVersion.firstLine(List.of(binary, "--version")), List.of(binary));
    } catch (IOException e) {
      throw new IOException(
          "etcd was not found ("
              + binary
              + "), but is needed as the baseline; install it (Debian: apt-get install"
              + " etcd-server), specify --etcd PATH, or skip it with --rivals trimaran",
          e);
    }
  }
}
