package dev.trimaran.cache.node.differential;

import static org.junit.jupiter.api.Assumptions.abort;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A Redis or Valkey server on a free port. By default it is Redis 7.0, and writes no files. */
final class RedisProcess implements AutoCloseable {

  private static final Set<Program> REPORTED = ConcurrentHashMap.newKeySet();

  /** The servers that the tests compare with. {@code .ci/install} installs all of them. */
  enum Program {
    REDIS_7("redis-server", "Redis server v=7.0."),
    REDIS_8("../../target/programs/redis-8/bin/redis-server", "Redis server v=8.8."),
    VALKEY_9("../../target/programs/valkey-9/bin/valkey-server", "Valkey server v=9.1.");

    private final String path;
    private final String version;

    Program(String path, String version) {
      this.path = path.contains("/") ? Path.of(path).toAbsolutePath().toString() : path;
      this.version = version;
    }

    private boolean isInstalled() {
      try {
        Process process = new ProcessBuilder(path, "--version").redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
            .startsWith(version);
      } catch (IOException e) {
        return false;
      }
    }
  }

  private final Process process;
  private final InetSocketAddress address;

  private RedisProcess(Process process, InetSocketAddress address) {
    this.process = process;
    this.address = address;
  }

  /**
   * Skips the test if Redis is not installed, and prints one notice. In CI, the test fails instead.
   */
  static void assumeInstalled() {
    assumeInstalled(Program.REDIS_7);
  }

  static void assumeInstalled(Program program) {
    if (program.isInstalled()) {
      return;
    }
    String missing = "Not compared with " + program + "; .ci/install installs it";
    if (System.getenv("CI") != null) {
      throw new IllegalStateException(missing);
    }
    if (REPORTED.add(program)) {
      System.out.println(missing);
    }
    abort(missing);
  }

  static RedisProcess start(Path directory) throws IOException {
    return start(Program.REDIS_7, directory);
  }

  static RedisProcess start(Program program, Path directory, String... options) throws IOException {
    InetSocketAddress address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.pick());
    ProcessBuilder builder =
        new ProcessBuilder(
            program.path,
            "--bind",
            address.getAddress().getHostAddress(),
            "--port",
            String.valueOf(address.getPort()),
            "--save",
            "",
            "--appendonly",
            "no",
            "--hz",
            "500");
    builder.command().addAll(List.of(options));
    builder.environment().put("LC_ALL", "C");
    builder.directory(directory.toFile());
    builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
    RedisProcess redis = new RedisProcess(builder.start(), address);
    try {
      Await.that(program + " answers")
          .ignoreExceptionsInstanceOf(ConnectException.class)
          .until(redis::answers);
    } catch (RuntimeException e) {
      redis.close();
      throw e;
    }
    return redis;
  }

  private boolean answers() throws IOException {
    if (!process.isAlive()) {
      throw new IllegalStateException("the server exited with status " + process.exitValue());
    }
    try (RespConnection connection = new RespConnection(address)) {
      String info = connection.call("INFO", "server").string();
      return info.contains("process_id:" + process.pid() + "\r\n");
    }
  }

  InetSocketAddress address() {
    return address;
  }

  @Override
  public void close() {
    // Redis 8 writes its manifest during a graceful shutdown, which the test does not need.
    process.destroyForcibly().onExit().join();
  }
}
