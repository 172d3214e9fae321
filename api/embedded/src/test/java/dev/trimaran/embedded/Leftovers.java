package dev.trimaran.embedded;

import dev.trimaran.base.hosting.ServerLoader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;

/** Finds the resources that a stopped member must have released. */
final class Leftovers {

  private Leftovers() {}

  /**
   * The JDK's shared threads also inherit the servers' loader, if a server is the first to use
   * them.
   */
  static List<Thread> serverThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getContextClassLoader() instanceof ServerLoader)
        .filter(thread ->
            !thread.getName().matches("ForkJoinPool.commonPool.*|CompletableFutureDelayScheduler"))
        .toList();
  }

  static void assertPortsAreFree(ListedMember member) {
    for (int port : member.ports().values()) {
      try {
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
      } catch (IOException e) {
        throw new AssertionError("port " + port + " is still in use", e);
      }
    }
  }
}
