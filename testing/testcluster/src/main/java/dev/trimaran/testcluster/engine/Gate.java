package dev.trimaran.testcluster.engine;

/** Blocks a node's outgoing messages and its clients' traffic while the node is paused. */
final class Gate {

  private volatile boolean isClosed;

  boolean isClosed() {
    return isClosed;
  }

  synchronized void setClosed(boolean closed) {
    isClosed = closed;
    notifyAll();
  }

  /** Returns when the gate is open, or when the thread is interrupted. */
  void pass() {
    if (!isClosed) {
      return;
    }
    synchronized (this) {
      try {
        while (isClosed) {
          wait();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
