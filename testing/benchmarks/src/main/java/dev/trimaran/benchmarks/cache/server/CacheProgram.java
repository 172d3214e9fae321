package dev.trimaran.benchmarks.cache.server;

import dev.trimaran.benchmarks.process.Executables;
import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.chaos.process.cluster.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A cache server program.
 *
 * @param version the version that the program reports
 * @param command the command line, in which {@code PORT} is replaced by the port, {@code DIR} by an
 *     empty directory, and {@code CLASSPATH} by the class path of this process
 */
public record CacheProgram(String version, Protocol protocol, Program command) {

  private static final String PORT = "PORT";
  private static final String DIRECTORY = "DIR";
  private static final String CLASS_PATH = "CLASSPATH";

  /** Returns a Trimaran cache node without persistence. */
  public static CacheProgram trimaran(Launcher launcher) {
    Program command =
        launcher
            .command("server")
            .with("--roles", "cache", "--cache-listen", "127.0.0.1:" + PORT)
            .with("--cache-save", "", "--data-dir", DIRECTORY);
    return new CacheProgram(launcher.version(), Protocol.RESP, command);
  }

  public static CacheProgram valkey(String binary) throws IOException {
    return redis(binary, "install it (conda-forge: valkey-server), or specify --valkey PATH");
  }

  /** Returns Redis or Valkey, single-threaded and without persistence. */
  static CacheProgram redis(String binary, String remedy) throws IOException {
    // Strip the build details from "Redis server v=7.0.15 sha=00000000:0 ...".
    String version = Executables.version(binary, remedy).replaceFirst(" sha=.*", "");
    Program command =
        Program.of("redis", List.of(binary, "--port", PORT, "--bind", "127.0.0.1"))
            .with("--save", "", "--appendonly", "no", "--dir", DIRECTORY);
    return new CacheProgram(version, Protocol.RESP, command);
  }

  /** Returns memcached, with one thread and a 16 GiB memory limit. */
  static CacheProgram memcached(String binary) throws IOException {
    String version =
        Executables.version(
            binary, "install it (Debian: apt-get install memcached), or specify --memcached PATH");
    Program command =
        Program.of("memcached", List.of(binary, "-l", "127.0.0.1", "-p", PORT, "-U", "0"))
            .with("-m", "16384", "-t", "1", "-u", System.getProperty("user.name"));
    return new CacheProgram(version, Protocol.MEMCACHED, command);
  }

  /** Returns {@link PongServer}, which shows the maximum throughput of the load generator. */
  static CacheProgram answerer() {
    List<String> command =
        List.of(
            Executables.java(),
            "-XX:+UseSerialGC",
            "-cp",
            CLASS_PATH,
            PongServer.class.getName(),
            PORT);
    return new CacheProgram(
        "a server that only answers", Protocol.RESP, Program.of("answerer", command));
  }

  /** Returns this program without the flags that turn its persistence off. */
  public CacheProgram withDefaultPersistence() {
    List<String> line = new ArrayList<>(command.command());
    for (String flag : List.of("--cache-save", "--save", "--appendonly")) {
      int at = line.indexOf(flag);
      if (at >= 0) {
        line.subList(at, at + 2).clear();
      }
    }
    return new CacheProgram(
        version,
        protocol,
        new Program(command.name(), line, command.environment(), command.flags()));
  }

  /** Returns whether this program is Redis or Valkey. */
  public boolean isRedis() {
    return command.name().equals("redis");
  }

  /** Returns the program's version and flags, for a report. */
  String describe() {
    return command.command().stream()
        .skip(1)
        .map(word -> word.isEmpty() ? "\"\"" : word)
        .collect(Collectors.joining(" ", version + ": ", ""));
  }

  /** Returns the command with the placeholders replaced. */
  public Program at(int port, Path directory) {
    List<String> line =
        command.command().stream()
            .map(word -> word.endsWith(PORT) ? word.replace(PORT, Integer.toString(port)) : word)
            .map(word -> word.equals(DIRECTORY) ? directory.toString() : word)
            .map(word -> word.equals(CLASS_PATH) ? System.getProperty("java.class.path") : word)
            .toList();
    return new Program(command.name(), line, command.environment(), command.flags());
  }
}
