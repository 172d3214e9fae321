package dev.trimaran.spring.lifecycle;

import java.util.concurrent.CompletableFuture;

/** Keeps the JVM of an application without a web server running while it has background work. */
public final class KeepAlive {
  private CompletableFuture<Boolean> released = CompletableFuture.completedFuture(true);

  /** Starts a thread that is not a daemon, unless it is already running. */
  public synchronized void hold() {
    if (released.isDone()) {
      released = new CompletableFuture<>();
      Thread.ofPlatform().daemon(false).name("trimaran-keep-alive").start(released::join);
    }
  }

  public synchronized void release() {
    released.complete(true);
  }
}
