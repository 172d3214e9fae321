package dev.trimaran.cache.node.differential;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/** Debian's redis-server as a process of its own, without files, on a free port. */
final class RedisProcess implements AutoCloseable {

  private static final int TRIES = 200;
  private static final int MAX_STARTS = 3;
  private static final String REMEDY =
      "redis-server 7.0 is needed for this test: apt-get install redis-server"
          + " (or put it into PATH)";

  private static final AtomicBoolean REPORTED = new AtomicBoolean();

  private final Process process;
  private final InetSocketAddress address;

  private RedisProcess(Process process, InetSocketAddress address) {
    this.process = process;
    this.address = address;
  }

  /**
   * Skips the tests that compare with Redis where it isn't installed, and prints so once. In CI
   * they run, and fail.
   */
  static void assumeInstalled() {
    if (System.getenv("CI") == null && !version().startsWith("Redis server v=7.0.")) {
      String missing =
          "Not compared with Redis 7.0, which isn't installed (Debian: apt install redis-server)";
      if (REPORTED.compareAndSet(false, true)) {
        System.out.println(missing);
      }
      abort(missing);
    }
  }

  private static String version() {
    try {
      Process process =
          new ProcessBuilder("redis-server", "--version").redirectErrorStream(true).start();
      return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return "";
    }
  }

  /** Another server can take the free port before Redis listens on it, so a start is retried. */
  static RedisProcess start(Path directory) throws IOException {
    for (int attempt = 0; attempt < MAX_STARTS; attempt++) {
      RedisProcess redis = launch(directory);
      if (redis.answers()) {
        return redis;
      }
      redis.close();
    }
    throw new IOException("redis-server did not answer in " + MAX_STARTS + " starts");
  }

  private static RedisProcess launch(Path directory) throws IOException {
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), freePort());
    ProcessBuilder builder =
        new ProcessBuilder(
            List.of(
                "redis-server",
                "--bind",
                address.getAddress().getHostAddress(),
                "--port",
                String.valueOf(address.getPort()),
                "--save",
                "",
                "--appendonly",
                "no",
                "--hz",
                "500"));
    builder.environment().put("LC_ALL", "C");
    builder.directory(directory.toFile());
    builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
    try {
      return new RedisProcess(builder.start(), address);
    } catch (IOException e) {
      throw new IOException(REMEDY, e);
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private boolean answers() {
    for (int i = 0; i < TRIES && process.isAlive(); i++) {
      try (RespConnection connection = new RespConnection(address)) {
        String info = connection.call("INFO", "server").string();
        if (!info.contains("process_id:" + process.pid() + "\r\n")) {
          return false;
        }
        if (!info.contains("redis_version:7.0.")) {
          close();
          throw new IllegalStateException(REMEDY + "; it is another version:\n" + info);
        }
        return true;
      } catch (IOException e) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(25));
      }
    }
    return false;
  }

  InetSocketAddress address() {
    return address;
  }

  @Override
  public void close() {
    process.destroy();
  }
}
