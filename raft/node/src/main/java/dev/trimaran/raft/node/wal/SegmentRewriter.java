package dev.trimaran.raft.node.wal;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.StorageIdentity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Replaces full segments of a kept log with ones that have other data. For any thread; one at a
 * time.
 *
 * <p>Invariant: the name of a segment always leads to a whole segment with durable content, which
 * continues the one before it and is continued by the next.
 */
public final class SegmentRewriter {

  private static final byte[] NOTHING = new byte[0];
  private static final NavigableMap<Long, Entry> NOTHING_LOST = Collections.emptyNavigableMap();
  private static final int PAGE_ENTRIES = 1000;
  private static final int PAGE_BYTES = 1 << 20;

  /**
   * A full segment.
   *
   * @param first first entry in force
   * @param last last entry in force
   * @param bytes length of the file
   */
  public record Full(long number, long first, long last, long bytes) {}

  /**
   * The parts of the node that a rewrite uses.
   *
   * @param onFault called after a failed sync, on a thread of the disk: the node must stop
   */
  public record Context(
      World world, WalConfig config, StorageIdentity identity, Consumer<IOException> onFault) {}

  private final Context context;
  private final KeptLog log;
  private final KeptLogReader reader;
  private final AtomicBoolean busy = new AtomicBoolean();

  public SegmentRewriter(Context context, KeptLog log, KeptLogReader reader) {
    this.context = context;
    this.log = log;
    this.reader = reader;
  }

  /** The full segments whose entries all are at or before {@code applied}. Blocks. */
  public List<Full> segments(long applied) throws IOException {
    Disk disk = context.world().disk();
    List<Full> segments = new ArrayList<>();
    for (KeptLog.Span span : log.spans(applied)) {
      String path = Layout.path(span.number());
      if (disk.exists(path)) { // whoever reads a missing segment reports it
        DiskFile file = disk.open(path, Disk.IoQueue.BULK);
        try {
          segments.add(new Full(span.number(), span.first(), span.last(), file.size()));
        } finally {
          file.close();
        }
      }
    }
    return segments;
  }

  /** The last entry of the segments that {@link #segments} returns, 0 when there are none. */
  public long lastFull(long applied) {
    return log.lastFull(applied);
  }

  /**
   * Rewrites a segment; blocks until the new one is durable.
   *
   * @return bytes of the new file
   */
  public long rewrite(long number, long applied, UnaryOperator<Entry> rewriter) throws IOException {
    return outcome(begin(number, applied, new Changes(rewriter, NOTHING_LOST), true));
  }

  /** As {@link #rewrite}, but does not wait for the disk. */
  public CompletableFuture<Long> start(long number, long applied, UnaryOperator<Entry> rewriter)
      throws IOException {
    return begin(number, applied, new Changes(rewriter, NOTHING_LOST), false);
  }

  /**
   * The entries of a segment that have become unreadable; none when it is not full, or not all
   * applied. Blocks.
   */
  public List<Long> lost(long number, long applied) throws IOException {
    KeptLog.Span span = log.span(number);
    List<Long> lost = new ArrayList<>();
    long next = span == null ? 0 : span.first();
    long last = span == null || span.last() > applied ? -1 : span.last();
    int most = PAGE_ENTRIES;
    while (next <= last) {
      try {
        next += reader.readSealed(number, next, last, most, PAGE_BYTES).size();
        most = Math.min(PAGE_ENTRIES, most * 2);
      } catch (DamagedFileException e) {
        if (most == 1) {
          lost.add(next++);
        }
        most = Math.max(1, most / 8); // read fewer, until the lost entry is found
      }
    }
    return lost;
  }

  /**
   * Writes a segment anew, with the entries that it has {@linkplain #lost lost}. Does not wait for
   * the disk.
   *
   * @param found the lost entries by index, from another node
   */
  public CompletableFuture<Long> mend(long number, long applied, NavigableMap<Long, Entry> found)
      throws IOException {
    return begin(number, applied, new Changes(UnaryOperator.identity(), found), false);
  }

  /**
   * The changes to a segment.
   *
   * @param found entries that are unreadable in the old file
   */
  private record Changes(UnaryOperator<Entry> rewriter, NavigableMap<Long, Entry> found) {}

  private CompletableFuture<Long> begin(long number, long applied, Changes changes, boolean waits)
      throws IOException {
    KeptLog.Span span = log.span(number);
    Checks.argument(
        span != null && span.last() <= applied, "segment " + number + " must be full and applied");
    if (!busy.compareAndSet(false, true)) {
      throw new IllegalStateException(
          "another segment is being rewritten; try again when it has finished");
    }
    SegmentReplacement replacement;
    try {
      replacement = SegmentReplacement.begin(context, reader.files(), number, waits);
    } catch (IOException | RuntimeException e) {
      busy.set(false);
      throw e;
    }
    CompletableFuture<Long> done = replacement.done().whenComplete((bytes, e) -> busy.set(false));
    boolean whole = false;
    try {
      if (span != null) {
        copy(span, changes, replacement);
      }
      whole = true;
    } finally {
      if (!whole) {
        replacement.abandon();
      }
    }
    replacement.finish();
    return done;
  }

  private void copy(KeptLog.Span span, Changes changes, SegmentReplacement replacement)
      throws IOException {
    long last = replacement.lastSealed();
    long next = span.first();
    while (next <= last) {
      Entry found = changes.found().get(next);
      if (found != null) {
        replacement.add(found, true);
        next++;
        continue;
      }
      Long lost = changes.found().higherKey(next);
      long end = lost == null ? last : lost - 1;
      List<Entry> page = reader.readSealed(span.number(), next, end, PAGE_ENTRIES, PAGE_BYTES);
      for (Entry entry : page) {
        boolean inForce = entry.index() <= span.last();
        Entry now = inForce ? rewritten(entry, changes.rewriter()) : emptied(entry);
        replacement.add(now, now.data() != entry.data());
      }
      next += page.size();
    }
  }

  /**
   * An empty entry in place of one that a later segment cuts. It stays because the entries after it
   * need their place.
   */
  private static Entry emptied(Entry entry) {
    return entry.data().length == 0
        ? entry
        : new Entry(entry.index(), entry.term(), entry.kind(), NOTHING);
  }

  private Entry rewritten(Entry entry, UnaryOperator<Entry> rewriter) {
    if (entry.kind() != EntryKind.COMMAND) {
      return entry;
    }
    Entry now = rewriter.apply(entry);
    Checks.argument(
        now.index() == entry.index() && now.term() == entry.term() && now.kind() == entry.kind(),
        "a rewritten entry must keep its index, term and kind");
    Checks.argument(
        now.data().length <= context.config().maxEntryBytes(),
        "a rewritten entry must fit in a segment");
    return now;
  }

  private static long outcome(CompletableFuture<Long> done) throws IOException {
    try {
      return done.join();
    } catch (CompletionException e) {
      Throwable cause = e.getCause();
      throw new IOException(cause == null ? e.getMessage() : cause.getMessage(), e);
    }
  }
}
