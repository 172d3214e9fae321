package dev.trimaran.raft.node.kept;

import dev.trimaran.base.Checks;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.node.model.Counter;
import dev.trimaran.raft.node.wal.KeptLogReader;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads log entries from disk for followers that are far behind. The reads run on the same event
 * loop as snapshot file operations, because that loop is allowed to block.
 */
public final class EntryFeed {

  private final @Nullable KeptLogReader reader;
  private final Executor loop;
  private final Consumer<Input> results;
  private String lastError = "";

  /** The number of entries read for followers. */
  public final Counter entriesRead = new Counter();

  public EntryFeed(@Nullable KeptLogReader reader, Executor loop, Consumer<Input> results) {
    this.reader = reader;
    this.loop = loop;
    this.results = results;
  }

  public void read(Effect.ReadEntries request) {
    KeptLogReader log = reader;
    Checks.that(log != null, "reading entries from disk requires Retention.KEEP");
    if (log != null) {
      loop.execute(() -> results.accept(readEntries(log, request)));
    }
  }

  public void close() {
    if (reader != null) {
      reader.close();
    }
  }

  private Input readEntries(KeptLogReader log, Effect.ReadEntries request) {
    long from = request.from();
    try {
      long prevTerm = from == 1 ? 0 : log.read(from - 1, from - 1, 1, 1).getFirst().term();
      List<Entry> entries =
          request.maxEntries() == 0
              ? List.of()
              : log.read(from, request.last(), request.maxEntries(), request.maxBytes());
      entriesRead.add(entries.size());
      return new Input.EntriesRead(request.to(), from, prevTerm, entries);
    } catch (IOException e) {
      if (!lastError.equals(e.getMessage())) {
        lastError = String.valueOf(e.getMessage());
        log.logger().error("cannot read entry {} from disk for node {}", from, request.to(), e);
      }
      return new Input.EntriesUnreadable(request.to(), from);
    }
  }
}
