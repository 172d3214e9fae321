package dev.trimaran.events.node.model;

import dev.trimaran.base.memory.MemoryOnly;
import dev.trimaran.base.memory.MemoryOnly.Work;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/** Finishes the work of a {@link MemoryOnly} attempt that needed the disk. */
public final class DiskReads {

  private DiskReads() {}

  /** Repeats abandoned work on a thread of {@code pool}, which may wait for the disk. */
  public static <T> CompletableFuture<T> repeat(Work<T, IOException> work, Executor pool) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return work.run();
          } catch (IOException e) {
            throw new CompletionException(e);
          }
        },
        pool);
  }
}
