package dev.trimaran.io.loopback;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntPredicate;

/**
 * Reserves numbers among the processes of one machine. A process holds a number by binding a UDP
 * port, which the operating system releases even if the process is killed. Not thread-safe.
 */
final class Reservations {

  private final int firstLockPort;
  private final int count;
  private final int maxHeld;
  private final Queue<DatagramSocket> held = new ArrayDeque<>();
  private int next;

  /** Covers the numbers from 0 to {@code count - 1}, and keeps the newest {@code maxHeld}. */
  Reservations(int firstLockPort, int count, int maxHeld) {
    this.firstLockPort = firstLockPort;
    this.count = count;
    this.maxHeld = maxHeld;
    this.next = ThreadLocalRandom.current().nextInt(count);
  }

  /** Returns a usable number that nobody else holds. */
  int reserve(IntPredicate usable) {
    for (int tries = 0; tries < count; tries++) {
      next = (next + 1) % count;
      DatagramSocket lock;
      try {
        lock = new DatagramSocket(firstLockPort + next, InetAddress.getLoopbackAddress());
      } catch (BindException heldElsewhere) {
        continue;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      if (usable.test(next)) {
        held.add(lock);
        if (held.size() > maxHeld) {
          held.remove().close();
        }
        return next;
      }
      lock.close();
    }
    throw new UncheckedIOException(
        new BindException(
            "the loopback ports from 19000 to 31999 are in use or reserved; run fewer test JVMs at"
                + " once, or stop the programs that use these ports"));
  }
}
