package dev.trimaran.cache.node.listener;

/** An event loop that can serve its sockets in the middle of a long task. Netty 4.1 has none. */
interface ReentrantLoop {
  boolean isReading();

  /** Runs one non-blocking iteration: reads the ready sockets and runs pending tasks. */
  void runNestedIteration();
}
