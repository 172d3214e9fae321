package dev.trimaran.benchmarks.cache.server;

import dev.trimaran.benchmarks.machine.Memory;
import dev.trimaran.chaos.process.cluster.FreePorts;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A standalone cache server that listens on the loopback interface and keeps its files in a
 * temporary directory. Closing it stops the server and deletes the directory.
 */
public final class RunningCache implements AutoCloseable {

  private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
  private static final int CONNECT_TIMEOUT_MILLIS = 2_000;

  private final CacheProgram program;
  private final ServerGroup group;
  private final ServerProcess process;
  private final int port;

  private RunningCache(CacheProgram program) throws IOException {
    this.program = program;
    this.port = FreePorts.pick(1).getFirst();
    this.group = ServerGroup.temporary("bench-" + program.name());
    this.process = group.server("server");
  }

  /** Starts the program and waits until it responds. */
  public static RunningCache start(CacheProgram program) throws IOException, InterruptedException {
    var server = new RunningCache(program);
    try {
      Path data = Files.createDirectory(server.group.directory().resolve("data"));
      server.process.start(Program.of(program.name(), program.commandLine(server.port, data)));
      server.group.await(program.name() + " has started", START_TIMEOUT, server::isResponding);
      return server;
    } catch (IOException | InterruptedException | RuntimeException e) {
      server.close();
      throw e;
    }
  }

  private boolean isResponding() {
    try (Socket socket = new Socket()) {
      socket.connect(address(), CONNECT_TIMEOUT_MILLIS);
      socket.setSoTimeout(CONNECT_TIMEOUT_MILLIS);
      socket
          .getOutputStream()
          .write(program.protocol().probeRequest().getBytes(StandardCharsets.US_ASCII));
      String line =
          new BufferedReader(
                  new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
              .readLine();
      return line != null && line.startsWith(program.protocol().probeReply());
    } catch (IOException e) {
      return false;
    }
  }

  public CacheProgram program() {
    return program;
  }

  public int port() {
    return port;
  }

  public InetSocketAddress address() {
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
  }

  public long pid() {
    return process.pid();
  }

  /** Returns the resident memory of the process, in bytes. */
  public long residentBytes() throws IOException {
    return Memory.resident(process.pid());
  }

  /** Preserves the server's log file and returns an exception whose message gives its location. */
  public IOException keepLogAndWrap(String activity, Exception cause) {
    return new IOException(
        program.name()
            + ": "
            + activity
            + ": "
            + cause.getMessage()
            + (process.isAlive() ? "" : " (the process has exited)")
            + "; its log is kept in "
            + group.keepFiles(),
        cause);
  }

  @Override
  public void close() {
    try (group) {
      group.shutDown();
    }
  }
}
