package dev.trimaran.benchmarks.cache.server;

import dev.trimaran.benchmarks.process.ProgramVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A cache server program.
 *
 * @param name the name used in reports, which is unique within a run
 * @param version the version that the program reports
 * @param protocol the program's protocol
 * @param command the command line, in which {@code PORT} is replaced by the port, {@code DIR} by an
 *     empty directory, and {@code CLASSPATH} by the class path of this process
 */
public record CacheProgram(String name, String version, Protocol protocol, List<String> command) {

  private static final String PORT = "PORT";
  private static final String DIRECTORY = "DIR";
  private static final String CLASS_PATH = "CLASSPATH";

  public CacheProgram {
    command = List.copyOf(command);
  }

  /**
   * Returns a Trimaran cache node without persistence.
   *
   * @param launcher the path of the launcher, or empty for the launcher that started this process
   */
  public static CacheProgram trimaran(String launcher) throws IOException {
    String path = ProgramVersion.launcher(launcher);
    String version = ProgramVersion.firstLine(List.of(path, "--version"));
    List<String> command =
        List.of(
            path,
            "server",
            "--roles",
            "cache",
            "--cache-listen",
            "127.0.0.1:" + PORT,
            "--cache-save",
            "",
            "--data-dir",
            DIRECTORY);
    return new CacheProgram("trimaran", version, Protocol.RESP, command);
  }

  /** Returns the locally installed Redis, single-threaded and without persistence. */
  public static CacheProgram redis(String binary) throws IOException {
    String version =
        version(binary, "--version", "apt-get install redis-server", "--redis", "redis");
    List<String> command =
        List.of(
            binary,
            "--port",
            PORT,
            "--bind",
            "127.0.0.1",
            "--save",
            "",
            "--appendonly",
            "no",
            "--dir",
            DIRECTORY);
    return new CacheProgram("redis", version, Protocol.RESP, command);
  }

  /** Returns the locally installed memcached, with one thread and a 16 GiB memory limit. */
  public static CacheProgram memcached(String binary) throws IOException {
    String version =
        version(binary, "--version", "apt-get install memcached", "--memcached", "memcached");
    List<String> command =
        List.of(
            binary,
            "-l",
            "127.0.0.1",
            "-p",
            PORT,
            "-U",
            "0",
            "-m",
            "16384",
            "-t",
            "1",
            "-u",
            System.getProperty("user.name"));
    return new CacheProgram("memcached", version, Protocol.MEMCACHED, command);
  }

  /** Returns {@link PongServer}, which shows the maximum throughput of the load generator. */
  public static CacheProgram answerer() {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:+UseSerialGC",
            "-cp",
            CLASS_PATH,
            PongServer.class.getName(),
            PORT);
    return new CacheProgram("answerer", "a server that only answers", Protocol.RESP, command);
  }

  private static String version(
      String binary, String flag, String install, String option, String name) throws IOException {
    try {
      // Strip the build details from "Redis server v=7.0.15 sha=00000000:0 ...".
      return ProgramVersion.firstLine(List.of(binary, flag)).replaceFirst(" sha=.*", "");
    } catch (IOException e) {
      throw new IOException(
          binary
              + " was not found, but is needed as a baseline; install it (Debian: "
              + install
              + "), specify "
              + option
              + " PATH, or pass --rivals without "
              + name,
          e);
    }
  }

  /** Returns whether this program is Redis, regardless of its name. */
  public boolean isRedis() {
    return protocol == Protocol.RESP && command.contains("--appendonly");
  }

  /** Returns this program under another name, so that it can be compared with itself. */
  public CacheProgram withName(String other) {
    return new CacheProgram(other, version, protocol, command);
  }

  /** Returns the program's version and flags, for a report. */
  public String describe() {
    var flags = new StringBuilder();
    for (String word : command.subList(1, command.size())) {
      flags.append(' ').append(word.isEmpty() ? "\"\"" : word);
    }
    return version + ":" + flags;
  }

  /** Returns the command line with the placeholders replaced. */
  public List<String> commandLine(int port, Path directory) {
    return command.stream()
        .map(word -> word.replace(DIRECTORY, directory.toString()))
        .map(word -> word.replace(PORT, Integer.toString(port)))
        .map(word -> word.equals(CLASS_PATH) ? System.getProperty("java.class.path") : word)
        .toList();
  }
}
