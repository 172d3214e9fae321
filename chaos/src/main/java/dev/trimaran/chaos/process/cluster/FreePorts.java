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
 * Ports of loopback for servers that start later, or again. They lie below those that the operating
 * system gives to whoever asks for any (32768 and up on Linux, 49152 and up elsewhere): one of
 * those could be given away before its server listens.
 */
public final class FreePorts {

  private static final int FIRST = 20_000;
  private static final int COUNT = 12_000;

  /** Each is picked once by this process; others begin elsewhere. */
  private static final AtomicInteger NEXT =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

  private FreePorts() {}

  /** That many different ports on which nobody listens. */
  public static List<Integer> pick(int count) throws IOException {
    List<Integer> free = new ArrayList<>();
    for (int tries = 0; free.size() < count; tries++) {
      if (tries == COUNT) {
        throw new IOException(
            String.format(
                Locale.ROOT,
                "the ports %d to %d include fewer than %d free ones; stop the programs that use"
                    + " them",
                FIRST,
                FIRST + COUNT - 1,
                count));
      }
      int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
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
