package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.worker.CallMonitor;
import dev.trimaran.events.toolkit.worker.history.History;
import dev.trimaran.events.toolkit.worker.history.HistoryReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log for the partitions of a running projection. Partitions at the same position need
 * the same page, so they share a read. A partition that falls far behind reads on its own, and
 * never delays the others.
 */
final class SharedPages {
  private static final int MAX_PAGES = 8;

  /**
   * A page with fewer events at the end of the log is not kept, because a new read may find more.
   */
  private static final int MIN_KEPT_EVENTS = 256;

  /** A page is verified against a history, so only partitions with equal histories may share it. */
  private record Key(long from, @Nullable History history) {}

  private record Verified(Page page, @Nullable History history) {}

  private static final class Entry {
    private final Thread reader = Thread.currentThread();

    /** Completed with null if the read fails. */
    private final CompletableFuture<@Nullable Verified> result = new CompletableFuture<>();
  }

  private final ProjectionTask task;

  /** The next read of each partition. */
  private final List<Key> cursors = new ArrayList<>();

  private final SequencedMap<Key, Entry> pages = new LinkedHashMap<>();

  SharedPages(ProjectionTask task, List<ReadModelWriter> writers) {
    this.task = task;
    writers.forEach(writer -> cursors.add(new Key(writer.coverage().readFrom(), writer.history())));
  }

  synchronized int parts() {
    return cursors.size();
  }

  synchronized @Nullable History history(int part) {
    return cursors.get(part).history();
  }

  /** Returns the page at a position. Only an actual read counts as a check for erasures. */
  Page read(int part, long from, CallMonitor monitor) {
    var key = new Key(from, history(part));
    var own = new Entry();
    Entry shared = register(key, own);
    // A thread cannot wait for its own read.
    Verified found =
        shared.reader == own.reader ? shared.result.getNow(null) : shared.result.join();
    try {
      if (found == null) {
        long beganMs = monitor.nowMs();
        HistoryReader reader = task.newReader(key.history());
        found = new Verified(reader.read(from), reader.history());
        monitor.held().add(found.page().events(), beganMs);
      }
      return found.page();
    } finally {
      finish(part, key, found);
      own.result.complete(found);
    }
  }

  private synchronized Entry register(Key key, Entry own) {
    Entry entry = pages.computeIfAbsent(key, _ -> own);
    if (pages.size() > MAX_PAGES) {
      pages.pollFirstEntry();
    }
    return entry;
  }

  private synchronized void finish(int part, Key key, @Nullable Verified found) {
    if (found != null) {
      cursors.set(part, new Key(found.page().next(), found.history()));
    }
    if (found == null
        || found.page().next() == key.from()
        || (found.page().end() && found.page().events().size() < MIN_KEPT_EVENTS)) {
      pages.remove(key);
    }
    long lowest = cursors.stream().mapToLong(Key::from).min().orElseThrow();
    pages.keySet().removeIf(each -> each.from() < lowest);
  }
}
