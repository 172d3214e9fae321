package dev.trimaran.events.node.write;

import dev.trimaran.base.memory.MemoryOnly;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.core.model.StreamAppend;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.core.state.LoadedCommand;
import dev.trimaran.events.node.model.DiskReads;
import dev.trimaran.events.node.model.EventReader;
import dev.trimaran.events.node.model.EventWriter;
import dev.trimaran.raft.node.RaftException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Lets a thread that serves sockets use writers that look up streams. This class is thread-safe.
 *
 * <ol>
 *   <li>If no command is waiting and the rows are in memory, the caller writes its command itself.
 *   <li>Otherwise the command waits. The rows of all waiting commands are read concurrently.
 *   <li>One thread writes the waiting commands in the order of their arrival, whatever their
 *       streams are, because pipelined appends must keep their order in {@code $all}.
 * </ol>
 */
public final class WriteQueue {

  private static final int MAX_WAITING = 16_384;
  private static final CompletableFuture<?> IN_MEMORY = CompletableFuture.completedFuture(true);

  private final EventReader reader;
  private final Executor pool;
  private final Executor inOrder =
      new ThreadPoolExecutor(
          0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), Thread.ofVirtual().factory());

  /** The number of commands that have been queued, but have not been passed to their writer. */
  private final AtomicInteger waiting = new AtomicInteger();

  /**
   * Creates a queue.
   *
   * @param pool the threads that read rows from disk
   */
  public WriteQueue(EventReader reader, Executor pool) {
    this.reader = reader;
    this.pool = pool;
  }

  /**
   * Returns a writer that never waits for the disk.
   *
   * @param writer must not wait for anything but the disk, and must have no effect before its last
   *     lookup, because it may be called twice for a command
   */
  public EventWriter before(EventWriter writer) {
    return command -> {
      CompletableFuture<CommandResult> result =
          waiting.get() == 0 ? MemoryOnly.attempt(() -> writer.write(command)) : null;
      return result != null ? result : enqueue(command, writer);
    };
  }

  private CompletableFuture<CommandResult> enqueue(EventCommand command, EventWriter writer) {
    if (waiting.get() >= MAX_WAITING) {
      return CompletableFuture.failedFuture(
          new RaftException(
              RaftException.Reason.OVERLOADED,
              "too many writes are waiting for reads from the disk; try again later"));
    }
    CompletableFuture<?> loaded = startLoading(command);
    waiting.incrementAndGet();
    return CompletableFuture.supplyAsync(
            () -> {
              try {
                loaded.join();
                return writer.write(command);
              } finally {
                waiting.decrementAndGet();
              }
            },
            inOrder)
        .thenCompose(result -> result);
  }

  private CompletableFuture<?> startLoading(EventCommand command) {
    MemoryOnly.Work<Boolean, IOException> load = () -> lookUp(LoadedCommand.writes(command));
    try {
      return MemoryOnly.attempt(load) != null ? IN_MEMORY : DiskReads.repeat(load, pool);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Brings the rows that the writers will look up into the cache. */
  private boolean lookUp(List<StreamAppend> writes) throws IOException {
    for (int i = 0; i < Math.min(writes.size(), UndeletingWriter.MAX_INLINE_LOOKUPS); i++) {
      StreamAppend write = writes.get(i);
      // The state of a metadata stream depends on both rows.
      boolean needsMetadata = write.expected() instanceof ExpectedRevision.StreamExists;
      reader.state(needsMetadata ? StreamNames.metadataOf(write.stream()) : write.stream());
    }
    return true;
  }
}
