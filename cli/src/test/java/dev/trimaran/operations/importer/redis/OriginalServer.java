package dev.trimaran.operations.importer.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.trimaran.io.loopback.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A Redis or Valkey process on a free loopback port. */
final class OriginalServer implements AutoCloseable {

  /** A release, with the path prefix of its programs and its version. */
  enum Release {
    REDIS_7_0("redis-", "v=7.0."),
    REDIS_8_8("../target/programs/redis-8/bin/redis-", "v=8."),
    VALKEY_9("../target/programs/valkey-9/bin/valkey-", "v=9.");

    private final String prefix;
    private final String version;

    Release(String prefix, String version) {
      this.prefix = prefix.contains("/") ? Path.of(prefix).toAbsolutePath().toString() : prefix;
      this.version = version;
    }

    /** Returns the path of a program such as "server" or "check-rdb". */
    String program(String name) {
      return prefix + name;
    }

    /** Aborts the test if the release is not installed, except in CI, where the test fails. */
    void require() {
      String found = output(program("server"), "--version");
      String problem = this + " is not installed; run .ci/install";
      assumeTrue(found.contains(version) || System.getenv("CI") != null, problem);
      assertThat(found).as(problem).contains(version);
    }
  }

  private final Process process;
  final int port;
  final String address;
  final Client client;

  /** Starts a server that loads the dump.rdb in a directory, if there is one. */
  OriginalServer(Release release, Path directory, String... flags) throws IOException {
    this(release, directory, FreePorts.pick(), flags);
  }

  OriginalServer(Release release, Path directory, int port, String... flags) throws IOException {
    this.port = port;
    release.require();
    Files.createDirectories(directory);
    List<String> command = new ArrayList<>(List.of(release.program("server"), "--save", ""));
    command.addAll(List.of("--bind", "127.0.0.1", "--port", Integer.toString(port)));
    command.addAll(List.of(flags));
    process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    StringBuilder log = new StringBuilder();
    BufferedReader lines = process.inputReader();
    while (!log.toString().contains("Ready to accept connections")) {
      String line = lines.readLine();
      assertThat(line).as(log::toString).isNotNull();
      log.append(line).append('\n');
    }
    address = "127.0.0.1:" + port;
    client = new Client(address);
  }

  /** Runs a program, and returns its output or the reason why it could not be started. */
  static String output(String... command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }

  @Override
  public void close() {
    client.close();
    process.destroyForcibly().onExit().join();
  }
}
