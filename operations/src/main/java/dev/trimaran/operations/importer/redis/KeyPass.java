package dev.trimaran.operations.importer.redis;

import dev.trimaran.cache.core.commands.dump.Payloads;
import dev.trimaran.cache.core.store.rdb.BadPayloadException;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.importer.job.ImportJob;
import dev.trimaran.operations.importer.model.ImportReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Compares keys of the source and the target, and either repairs or records the differences. */
final class KeyPass {

  /** The maximum memory of the values in one pipeline. A larger value is copied in pieces. */
  static final long MAX_BATCH_BYTES = 4L << 20;

  /** The comparison ignores data that expires this soon, because clocks differ slightly. */
  static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(1);

  private final SourceNodes source;
  private final TargetCache target;
  private final Guards guards;
  private final ChangedKeys changes;
  private final boolean skipsUnsupported;

  /** Receives the differences. Null if the pass repairs them instead. */
  private final @Nullable ImportReport report;

  private long repaired;

  KeyPass(Session session, boolean skipsUnsupported, @Nullable ImportReport report) {
    source = session.source();
    target = session.target();
    guards = session.guards();
    changes = session.changes();
    this.skipsUnsupported = skipsUnsupported;
    this.report = report;
  }

  /**
   * Visits all keys of the source.
   *
   * @param afterBatch receives the number of keys in each batch, and may use the connections
   * @param filter further arguments of {@code SCAN}
   */
  void visitSource(IntConsumer afterBatch, String... filter) {
    for (Server primary : source.primaries()) {
      for (int database : primary.keyCounts().keySet()) {
        primary.scan(
            database,
            keys -> {
              visit(primary, database, keys);
              afterBatch.accept(keys.size());
            },
            filter);
      }
    }
  }

  /** Visits the keys that only the target has. */
  void visitTarget(IntConsumer afterBatch) {
    for (int database : target.server().keyCounts().keySet()) {
      target
          .server()
          .scan(
              database,
              keys -> {
                source
                    .route(keys)
                    .forEach((primary, group) ->
                        visit(primary, database, absent(primary, database, group)));
                afterBatch.accept(keys.size());
              });
    }
  }

  /** Visits the given keys in every database that has keys on either side. */
  void visitKeys(List<byte[]> keys) {
    if (keys.isEmpty()) {
      return;
    }
    Set<Integer> databases = new TreeSet<>(source.keyCounts().keySet());
    databases.addAll(target.server().keyCounts().keySet());
    for (int database : databases) {
      for (int from = 0; from < keys.size(); from += Server.KEYS_PER_BATCH) {
        source
            .route(keys.subList(from, Math.min(keys.size(), from + Server.KEYS_PER_BATCH)))
            .forEach((primary, group) -> visit(primary, database, group));
      }
    }
  }

  private static List<byte[]> absent(Server primary, int database, List<byte[]> keys) {
    if (!primary.select(database)) {
      return keys;
    }
    keys.forEach(key -> primary.send("EXISTS", (Object) key));
    List<byte[]> absent = new ArrayList<>();
    for (byte[] key : keys) {
      if (primary.reply("EXISTS") instanceof Long count && count == 0) {
        absent.add(key);
      }
    }
    return absent;
  }

  /**
   * Splits keys into batches by the size of their values. The sizes are requested first, because
   * the source would otherwise buffer the replies for all keys in its own memory.
   */
  private void visit(Server primary, int database, List<byte[]> keys) {
    if (keys.isEmpty()) {
      return;
    }
    target.select(database);
    if (!primary.select(database)) {
      compare(database, keys, Collections.nCopies(keys.size(), Entry.MISSING), 0, false);
      return;
    }
    long[] sizes = ValueSizes.of(primary, keys);
    // A key that the source has deleted may still be large in the target.
    int[] deleted = IntStream.range(0, sizes.length).filter(i -> sizes[i] == 0).toArray();
    long[] remaining =
        ValueSizes.of(target.server(), IntStream.of(deleted).mapToObj(keys::get).toList());
    for (int i = 0; i < deleted.length; i++) {
      sizes[deleted[i]] = remaining[i];
    }
    for (int from = 0, to = 0; from < sizes.length; from = to) {
      long bytes = sizes[to++];
      while (to < sizes.length && bytes + sizes[to] <= MAX_BATCH_BYTES) {
        bytes += sizes[to++];
      }
      visitBatch(primary, database, keys.subList(from, to), bytes);
    }
  }

  /** Visits several small keys or one large key, and names the large key in any error. */
  private void visitBatch(Server primary, int database, List<byte[]> keys, long bytes) {
    boolean isLarge = bytes > MAX_BATCH_BYTES;
    String name =
        Entry.name(database, keys.getFirst())
            + (keys.size() > 1 ? " and " + (keys.size() - 1) + " more" : "");
    try {
      if (!isLarge || !visitPieces(primary, database, keys.getFirst(), bytes)) {
        compare(database, keys, read(primary, database, keys), primary.clockOffsetMs(), isLarge);
      }
    } catch (TrimaranException e) {
      throw isLarge || e.isTransient() ? e.withMessage(e.message() + " (at " + name + ")") : e;
    } catch (OutOfMemoryError _) {
      throw outOfMemory(name);
    }
  }

  static TrimaranException outOfMemory(String data) {
    long gibibytes = 2 * Math.ceilDiv(Runtime.getRuntime().maxMemory(), 1L << 30);
    return TrimaranException.failed(
        "VALUE_TOO_LARGE",
        "the heap of this command is too small for " + data,
        "run the same command again with a larger heap, such as TRIMARAN_JAVA_OPTS=-Xmx"
            + gibibytes
            + "g");
  }

  /** Returns false if the key cannot be read in pieces. */
  private boolean visitPieces(Server primary, int database, byte[] key, long bytes) {
    LargeKey large = new LargeKey(primary, target.server(), key, bytes, changes::poll);
    if (!large.hasPieces()) {
      return false;
    }
    checkSupported(database, key, large.unsupported());
    if (report != null) {
      String difference = large.difference();
      if (difference != null) {
        report.difference(Entry.name(database, key), difference);
      }
      return true;
    }
    if (!large.isInTarget() && large.unsupported() == null) {
      guards.claimKeys(database, List.of(key));
    }
    long before = repaired;
    large.repair(writes -> {
      changes.poll();
      if (writes && large.isInTarget()) {
        guards.requireKeys(database, List.of(key));
      }
      if (writes && repaired == before) {
        guards.otherWriters().beginPieces();
        repaired++;
      }
    });
    if (repaired > before) {
      guards.otherWriters().check();
    }
    return true;
  }

  /** Reads keys of the source. A skipped key counts as missing. */
  private List<Entry> read(Server primary, int database, List<byte[]> keys) {
    keys.forEach(key -> Entry.request(primary, key));
    List<Entry> entries = new ArrayList<>();
    for (byte[] key : keys) {
      Entry entry = Entry.read(primary);
      String problem = entry.payload() == null ? null : Payloads.unsupported(entry.payload());
      checkSupported(database, key, problem);
      entries.add(problem == null ? entry : Entry.MISSING);
    }
    return entries;
  }

  private void checkSupported(int database, byte[] key, @Nullable String problem) {
    if (problem != null && !skipsUnsupported) {
      throw ImportJob.unsupported(Entry.name(database, key), "unsupported " + problem);
    } else if (problem != null && report != null) {
      report.skipped(Entry.name(database, key), "unsupported " + problem);
    }
  }

  private void compare(
      int database, List<byte[]> keys, List<Entry> entries, long clockOffsetMs, boolean isLarge) {
    keys.forEach(key -> Entry.request(target.server(), key));
    List<byte[]> staleKeys = new ArrayList<>();
    List<byte[]> newKeys = new ArrayList<>();
    List<byte[]> existingKeys = new ArrayList<>();
    List<Entry> replacements = new ArrayList<>();
    for (int i = 0; i < keys.size(); i++) {
      Entry expected = entries.get(i);
      Entry actual = Entry.read(target.server());
      long nowMs = System.currentTimeMillis() + clockOffsetMs;
      try {
        if (report != null) {
          String difference = expected.difference(actual, nowMs + CLOCK_TOLERANCE.toMillis());
          if (difference != null) {
            report.difference(Entry.name(database, keys.get(i)), difference);
          }
        } else if (needsRepair(expected, actual, nowMs)) {
          staleKeys.add(keys.get(i));
          replacements.add(expected);
          (actual.payload() == null ? newKeys : existingKeys).add(keys.get(i));
        }
      } catch (BadPayloadException e) {
        throw TrimaranException.failed(
            "BAD_PAYLOAD",
            "cannot decode " + Entry.name(database, keys.get(i)) + ": " + e.getMessage(),
            "");
      }
    }
    guards.requireKeys(database, existingKeys);
    guards.claimKeys(database, newKeys);
    boolean isWritten =
        isLarge
            && !staleKeys.isEmpty()
            && target.writeStream(
                staleKeys.getFirst(), replacements.getFirst(), guards.otherWriters());
    if (!isWritten) {
      target.write(database, staleKeys, replacements);
    }
    repaired += staleKeys.size();
  }

  /** Avoids decoding a value if only one side has the key. */
  private static boolean needsRepair(Entry expected, Entry actual, long nowMs) {
    return (expected.payload() == null) != (actual.payload() == null)
        || expected.difference(actual, nowMs) != null;
  }

  long repaired() {
    return repaired;
  }
}
