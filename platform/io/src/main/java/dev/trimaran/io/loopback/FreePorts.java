package dev.trimaran.io.loopback;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;

/**
 * Picks loopback ports for servers that are started or restarted later.
 *
 * <p>Nobody else may take such a port while its server is down. The ports are therefore below the
 * ephemeral range (32768 and up on Linux, 49152 and up elsewhere), and each process picks them from
 * blocks that it has reserved. Single ports end in 5 to 9, and the ports that follow from a port
 * base end in 0 to 4.
 *
 * <p>All methods throw {@link UncheckedIOException} if no port is free.
 */
public final class FreePorts {

  private static final int FIRST_PORT = 20_000;
  private static final int BLOCK_WIDTH = 100;
  private static final Reservations BLOCKS = new Reservations(19_000, 120, 4);

  /** The bases from 23,300 to 24,200 belong to CI's shell scripts. */
  private static final int FIRST_BASE = 20_300;

  private static final Reservations BASES = new Reservations(19_200, 30, 4);

  /** The ports of the first node of {@code trimaran up}, relative to the port base. */
  private static final List<Integer> NODE_OFFSETS = List.of(-266, 0, 1, 4000, 4622, 4623, 4691);

  private static final int PORTS_PER_NODE = 10;

  /** The ports of the newest block that have not been picked. */
  private static final Queue<Integer> UNUSED = new ArrayDeque<>();

  private FreePorts() {}

  /** Returns a port that is not in use. */
  public static synchronized int pick() {
    while (true) {
      if (UNUSED.isEmpty()) {
        int block = BLOCKS.reserve(next -> portsOfBlock(next).anyMatch(FreePorts::isFree));
        portsOfBlock(block).forEach(UNUSED::add);
      }
      int port = UNUSED.remove();
      if (isFree(port)) {
        return port;
      }
    }
  }

  /** Returns {@code count} distinct ports that are not in use. */
  public static List<Integer> pick(int count) {
    return IntStream.range(0, count).mapToObj(i -> pick()).toList();
  }

  /** Returns a value for {@code trimaran up --port-base} with free ports for up to ten nodes. */
  public static synchronized int pickBase() {
    return base(BASES.reserve(next -> portsOfBase(base(next)).allMatch(FreePorts::isFree)));
  }

  private static int base(int number) {
    return FIRST_BASE + number * BLOCK_WIDTH;
  }

  private static IntStream portsOfBlock(int block) {
    int first = FIRST_PORT + block * BLOCK_WIDTH;
    return IntStream.range(first, first + BLOCK_WIDTH).filter(port -> port % 10 >= 5);
  }

  private static IntStream portsOfBase(int base) {
    return IntStream.iterate(base, node -> node < base + BLOCK_WIDTH, node -> node + PORTS_PER_NODE)
        .flatMap(node -> NODE_OFFSETS.stream().mapToInt(offset -> node + offset));
  }

  static boolean isFree(int port) {
    try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (BindException taken) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
