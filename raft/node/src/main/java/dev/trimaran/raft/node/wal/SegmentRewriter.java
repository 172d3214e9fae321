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
 * Rewrites full segment files of a log in order to erase or repair the data of entries. Only a log
 * that is never compacted can be rewritten. Any thread may call these methods, but only one rewrite
 * can run at a time.
 *
 * <p>Invariant: a segment's path always refers to a complete, durable segment, and that segment's
 * sequence numbers and CRCs link it to the previous and the next segment.
 */
public final class SegmentRewriter {

  private static final byte[] EMPTY_DATA = new byte[0];
  private static final NavigableMap<Long, Entry> NO_REPLACEMENTS = Collections.emptyNavigableMap();
  private static final int PAGE_ENTRIES = 1000;
  private static final int PAGE_BYTES = 1 << 20;

  /**
   * A full segment. An entry is <em>live</em> unless a later leader has overwritten its index.
   *
   * @param first the index of the first live entry
   * @param last the index of the last live entry
   * @param bytes the size of the file
   */
  public record FullSegmentInfo(long number, long first, long last, long bytes) {}

  /**
   * The parts of the node that a rewrite uses.
   *
   * @param onFault called on a disk thread after a failed sync; it must stop the node
   */
  public record Context(
      World world, WalConfig config, StorageIdentity identity, Consumer<IOException> onFault) {}

  private final Context context;
  private final KeptLog log;
  private final KeptLogReader reader;
  private final AtomicBoolean rewriting = new AtomicBoolean();

  public SegmentRewriter(Context context, KeptLog log, KeptLogReader reader) {
    this.context = context;
    this.log = log;
    this.reader = reader;
  }

  /** Returns the full segments that end at or before {@code applied}. This method blocks. */
  public List<FullSegmentInfo> segments(long applied) throws IOException {
    Disk disk = context.world().disk();
    List<FullSegmentInfo> segments = new ArrayList<>();
    for (KeptLog.Span span : log.spans(applied)) {
      String path = Layout.path(span.number());
      if (disk.exists(path)) { // a missing segment is reported when it is read
        DiskFile file = disk.open(path, Disk.IoQueue.BULK);
        try {
          segments.add(new FullSegmentInfo(span.number(), span.first(), span.last(), file.size()));
        } finally {
          file.close();
        }
      }
    }
    return segments;
  }

  /**
   * Returns the index of the last entry in the last full segment that ends at or before {@code
   * applied}, or 0 if there is no such segment.
   */
  public long lastFull(long applied) {
    return log.lastFull(applied);
  }

  /**
   * Rewrites a segment and blocks until the new file is durable.
   *
   * @return the size of the new file
   */
  public long rewrite(long number, long applied, UnaryOperator<Entry> rewriter) throws IOException {
    return await(begin(number, applied, new Changes(rewriter, NO_REPLACEMENTS, false), true));
  }

  /** Works like {@link #rewrite}, but does not wait for the disk. */
  public CompletableFuture<Long> start(long number, long applied, UnaryOperator<Entry> rewriter)
      throws IOException {
    return begin(number, applied, new Changes(rewriter, NO_REPLACEMENTS, false), false);
  }

  /** Returns whether a segment is full and has live entries, all of which have been applied. */
  public boolean canRewrite(long number, long applied) {
    KeptLog.Span span = log.span(number);
    return span != null && span.last() <= applied;
  }

  /**
   * Returns the indexes of the unreadable entries in a segment. Returns an empty list if the
   * segment is not full or if some of its entries have not been applied yet. This method blocks.
   */
  public List<Long> unreadable(long number, long applied) throws IOException {
    KeptLog.Span span = log.span(number);
    List<Long> unreadable = new ArrayList<>();
    long next = span == null ? 0 : span.first();
    long last = span == null || span.last() > applied ? -1 : span.last();
    int max = PAGE_ENTRIES;
    while (next <= last) {
      try {
        next += reader.readSealed(number, next, last, max, PAGE_BYTES).size();
        max = Math.min(PAGE_ENTRIES, max * 2);
      } catch (DamagedFileException e) {
        if (max == 1) {
          unreadable.add(next++);
        }
        max = Math.max(1, max / 8); // narrow the read to find the bad entry
      }
    }
    return unreadable;
  }

  /**
   * Rewrites a segment with replacements for its {@linkplain #unreadable unreadable} entries. The
   * segment is rewritten even without replacements, because the damage may lie between the entries.
   * Does not wait for the disk.
   *
   * @param found the replacement entries from other nodes, by index
   */
  public CompletableFuture<Long> repair(long number, long applied, NavigableMap<Long, Entry> found)
      throws IOException {
    return begin(number, applied, new Changes(UnaryOperator.identity(), found, true), false);
  }

  /**
   * The changes to a segment.
   *
   * @param found replacements for the entries that are unreadable in the old file
   * @param isRepair whether the old file is damaged and must be replaced in any case
   */
  private record Changes(
      UnaryOperator<Entry> rewriter, NavigableMap<Long, Entry> found, boolean isRepair) {}

  private CompletableFuture<Long> begin(
      long number, long applied, Changes changes, boolean blocking) throws IOException {
    KeptLog.Span span = log.span(number);
    Checks.argument(
        span != null && span.last() <= applied, "segment " + number + " must be full and applied");
    if (!rewriting.compareAndSet(false, true)) {
      throw new IllegalStateException(
          "another segment is being rewritten; try again when it has finished");
    }
    SegmentReplacement replacement;
    try {
      replacement = SegmentReplacement.begin(context, reader.files(), number, blocking);
    } catch (IOException | RuntimeException e) {
      rewriting.set(false);
      throw e;
    }
    CompletableFuture<Long> done =
        replacement.done().whenComplete((bytes, e) -> rewriting.set(false));
    boolean copied = false;
    try {
      if (span != null) {
        copy(span, changes, replacement);
      }
      copied = true;
    } finally {
      if (!copied) {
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
    long term = 0;
    while (next <= last) {
      Entry found = changes.found().get(next);
      if (found != null) {
        replacement.add(found, true);
        term = found.term();
        next++;
        continue;
      }
      if (next > span.last() && changes.isRepair()) {
        // An overwritten entry may be unreadable, and no peer has it. Only its index matters.
        replacement.add(new Entry(next++, term, EntryKind.COMMAND, EMPTY_DATA), true);
        continue;
      }
      Long unreadable = changes.found().higherKey(next);
      long end = unreadable != null ? unreadable - 1 : changes.isRepair() ? span.last() : last;
      List<Entry> page = reader.readSealed(span.number(), next, end, PAGE_ENTRIES, PAGE_BYTES);
      for (Entry entry : page) {
        boolean live = entry.index() <= span.last();
        Entry result = live ? rewritten(entry, changes.rewriter()) : placeholder(entry);
        replacement.add(result, changes.isRepair() || result.data() != entry.data());
        term = entry.term();
      }
      next += page.size();
    }
  }

  /**
   * Returns an empty placeholder for an entry whose index has been overwritten in a later segment.
   * The entry cannot be omitted, because recovery requires consecutive indexes.
   */
  private static Entry placeholder(Entry entry) {
    return entry.data().length == 0
        ? entry
        : new Entry(entry.index(), entry.term(), entry.kind(), EMPTY_DATA);
  }

  private Entry rewritten(Entry entry, UnaryOperator<Entry> rewriter) {
    if (entry.kind() != EntryKind.COMMAND) {
      return entry;
    }
    Entry result = rewriter.apply(entry);
    Checks.argument(
        result.index() == entry.index()
            && result.term() == entry.term()
            && result.kind() == entry.kind(),
        "a rewritten entry must keep its index, term and kind");
    Checks.argument(
        result.data().length <= context.config().maxEntryBytes(),
        "a rewritten entry must fit in a segment");
    return result;
  }

  private static long await(CompletableFuture<Long> done) throws IOException {
    try {
      return done.join();
    } catch (CompletionException e) {
      Throwable cause = e.getCause();
      throw new IOException(cause == null ? e.getMessage() : cause.getMessage(), e);
    }
  }
}
