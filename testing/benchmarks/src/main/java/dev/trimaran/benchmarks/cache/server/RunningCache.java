package dev.trimaran.benchmarks.cache.server;

import dev.trimaran.benchmarks.machine.Memory;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.chaos.process.resp.RespClient;
import dev.trimaran.io.loopback.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;

/** A standalone cache server that listens on the loopback interface. */
public record RunningCache(Protocol protocol, InetSocketAddress address, ServerProcess process) {

  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
  private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration RESTART_POLL_INTERVAL = Duration.ofMillis(20);
  private static final int TIMEOUT_MILLIS = 2_000;

  /** Starts the program in a group, and waits until it responds. */
  public static RunningCache start(CacheProgram program, ServerGroup group)
      throws IOException, InterruptedException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.pick());
    var server = new RunningCache(program.protocol(), address, group.server("server"));
    server.process.start(
        program.at(address.getPort(), Files.createDirectory(group.directory().resolve("data"))));
    group.await("the server has started", START_TIMEOUT, server::isResponding);
    return server;
  }

  /**
   * Stops the server with SIGTERM, restarts it, and checks that it has kept its entries.
   *
   * @return the nanoseconds from the start of the process to its first response
   */
  public long restart(CacheProgram program, ServerGroup group)
      throws IOException, InterruptedException {
    long before = entries();
    process.signalStop();
    process.awaitExit(RESTART_TIMEOUT);
    long from = System.nanoTime();
    process.start(program.at(address.getPort(), group.directory().resolve("data")));
    group.await(
        "the server has restarted", RESTART_TIMEOUT, RESTART_POLL_INTERVAL, this::isResponding);
    long after = entries();
    long nanos = System.nanoTime() - from;
    if (after != before) {
      throw new IOException("the server restarted with " + after + " of " + before + " entries");
    }
    return nanos;
  }

  private boolean isResponding() {
    try (Socket socket = new Socket()) {
      String line = send(socket, protocol.probeRequest()).readLine();
      return line != null && line.startsWith(protocol.probeReply());
    } catch (IOException _) {
      return false;
    }
  }

  private BufferedReader send(Socket socket, String request) throws IOException {
    socket.connect(address, TIMEOUT_MILLIS);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
    return new BufferedReader(
        new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
  }

  /** Returns the number of entries that the server holds. */
  public long entries() throws IOException {
    if (protocol == Protocol.RESP) {
      try (var client = new RespClient(address)) {
        return Long.parseLong(client.call("DBSIZE"));
      }
    }
    String items = "STAT curr_items ";
    try (Socket socket = new Socket()) {
      return send(socket, "stats\r\n")
          .lines()
          .takeWhile(line -> !line.equals("END"))
          .filter(line -> line.startsWith(items))
          .map(line -> Long.parseLong(line.substring(items.length()).strip()))
          .findFirst()
          .orElseThrow(() -> new IOException("memcached's statistics do not include curr_items"));
    }
  }

  /** Returns the resident memory of the process, in bytes. */
  public long residentBytes() throws IOException {
    return Memory.resident(process.pid());
  }
}
