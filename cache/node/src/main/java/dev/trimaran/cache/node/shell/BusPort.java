package dev.trimaran.cache.node.shell;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.node.bus.TcpBus;
import java.io.IOException;
import java.util.List;

/**
 * The connections from a cluster member to the other nodes. {@link TcpBusPort} is the production
 * implementation, and the cluster simulation has another.
 */
public interface BusPort extends Bus {

  /** Creates a port. */
  interface Factory {

    /** Creates a port that passes incoming frames to {@code receiver} on the event loop. */
    BusPort open(TcpBus.Receiver receiver);
  }

  /** Accepts connections from other nodes. Blocks, so it must not be called on the event loop. */
  void listen() throws IOException;

  /** Transmits the frames that have been passed to {@link #send}. */
  void flush();

  /**
   * Reports that the event loop is running. If these calls stop for a while, the port sends {@code
   * frame} to the given addresses, so that a slow command is not mistaken for a crash.
   */
  void beat(byte[] frame, List<String> addresses);

  /**
   * Counts the queued frames, and adapts the socket buffers to the free memory. Called regularly.
   */
  default void limitMemory(MemoryAccount account) {}

  /** Closes all connections. */
  void close();
}
