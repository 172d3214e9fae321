package dev.trimaran.chaos.process.cluster;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Picks loopback ports for servers that are started or restarted later. The ports are below the
 * ephemeral range (32768 and up on Linux, 49152 and up elsewhere), because the operating system
 * could assign an ephemeral port to another socket before the server binds it.
 */
public final class FreePorts {

  private static final int FIRST_PORT = 20_000;
  private static final int PORT_COUNT = 12_000;

  /**
   * The next port to try, as an offset from {@link #FIRST_PORT}. It starts at a random value, so
   * that concurrent processes pick different ports.
   */
  private static final AtomicInteger NEXT =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(PORT_COUNT));

  private FreePorts() {}

  /** Returns {@code count} distinct ports that are not in use. */
  public static List<Integer> pick(int count) throws IOException {
    List<Integer> free = new ArrayList<>();
    for (int tries = 0; free.size() < count; tries++) {
      if (tries == PORT_COUNT) {
        throw new IOException(
            String.format(
                Locale.ROOT,
                "the port range %d to %d has fewer than %d free ports; stop the programs that use"
                    + " these ports",
                FIRST_PORT,
                FIRST_PORT + PORT_COUNT - 1,
                count));
      }
      int port = FIRST_PORT + Math.floorMod(NEXT.getAndIncrement(), PORT_COUNT);
      if (isFree(port)) {
        free.add(port);
      }
    }
    return free;
  }

  static boolean isFree(int port) throws IOException {
    try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (BindException taken) {
      return false;
    }
  }
}
