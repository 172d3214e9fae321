package dev.trimaran.base.hosting;

import java.io.IOException;
import java.util.Map;

/** A server behind a {@link ServerLoader}. This interface is shared by both sides of the loader. */
public interface HostedServer {

  /**
   * Runs the server, and returns after {@link #stop}. The server has released its ports and files
   * when this method returns or throws.
   *
   * @param settings the server's settings, with the keys of a configuration file
   * @param onOpen called when the ports are open, which needs no quorum
   * @param onReady called when all roles serve requests
   * @throws IllegalArgumentException if a setting is invalid
   * @throws IOException if the server cannot start, or stops for any reason but {@link #stop}
   */
  void run(Map<String, String> settings, Runnable onOpen, Runnable onReady) throws IOException;

  /** Requests a graceful shutdown, without waiting for it. May be called at any time. */
  void stop();

  /** Returns the direct way to the key-value store. May be called at any time. */
  DirectPort store();

  /**
   * Makes the next {@link #run} of a single node start only the store behind {@link #store}, and
   * then call {@code pause}. The other systems and the client ports start when it returns.
   */
  void startStoreFirst(Runnable pause);
}
