package dev.trimaran.io.loop;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The platform threads that wait for reads from disk in place of event loops and virtual threads.
 * All nodes of a process share them, and they exit when they are idle.
 */
public final class ReadPool {

  private static final int MAX_THREADS = 16;

  private static final ThreadPoolExecutor THREADS =
      new ThreadPoolExecutor(
          MAX_THREADS,
          MAX_THREADS,
          1,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform()
              .daemon()
              .inheritInheritableThreadLocals(false)
              .name("disk-read-", 1)
              .factory());

  /**
   * Most reads are served by the page cache, in less time than a handoff to another thread takes.
   * Half of the carriers of the virtual threads may therefore read by themselves.
   */
  private static final Semaphore READING_CARRIERS =
      new Semaphore(
          Integer.getInteger(
                  "jdk.virtualThreadScheduler.parallelism",
                  Runtime.getRuntime().availableProcessors())
              / 2);

  static {
    THREADS.allowCoreThreadTimeOut(true);
  }

  /** An operation that may wait for the disk. */
  public interface Read<T> {
    T run() throws IOException;
  }

  private ReadPool() {}

  static void execute(Runnable task) {
    THREADS.execute(task);
  }

  /**
   * Runs a read and waits for it. A virtual thread keeps its carrier during a file operation, so a
   * few slow reads would otherwise stop all virtual threads of the process.
   */
  public static <T> T call(Read<T> read) throws IOException {
    if (!Thread.currentThread().isVirtual()) {
      return read.run();
    }
    if (!READING_CARRIERS.tryAcquire()) {
      return handOff(read);
    }
    try {
      return read.run();
    } finally {
      READING_CARRIERS.release();
    }
  }

  /** An interrupt does not end the wait, because the read still uses the caller's buffer. */
  private static <T> T handOff(Read<T> read) throws IOException {
    var result = new CompletableFuture<T>();
    execute(() -> {
      try {
        result.complete(read.run());
      } catch (IOException | RuntimeException | Error e) {
        result.completeExceptionally(e);
      }
    });
    try {
      return result.join();
    } catch (CompletionException e) {
      switch (result.exceptionNow()) {
        case IOException failure -> throw failure;
        case RuntimeException failure -> throw failure;
        case Error failure -> throw failure;
        default -> throw e;
      }
    }
  }
}
