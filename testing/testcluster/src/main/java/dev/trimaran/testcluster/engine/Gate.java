package dev.trimaran.testcluster.engine;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Blocks a node's outgoing messages and its clients' traffic while the node is paused. */
final class Gate {

  private volatile boolean isClosed;
  private final Lock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  boolean isClosed() {
    return isClosed;
  }

  void setClosed(boolean closed) {
    lock.lock();
    try {
      isClosed = closed;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Returns when the gate is open, or when the thread is interrupted. */
  void pass() {
    if (!isClosed) {
      return;
    }
    lock.lock();
    try {
      try {
        while (isClosed) {
          changed.await();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    } finally {
      lock.unlock();
    }
  }
}
