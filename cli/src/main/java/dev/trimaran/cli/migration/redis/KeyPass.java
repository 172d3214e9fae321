package dev.trimaran.cli.migration.redis;

import dev.trimaran.cache.core.commands.dump.Payloads;
import dev.trimaran.cache.core.store.rdb.BadPayloadException;
import dev.trimaran.cli.migration.job.ImportJob;
import dev.trimaran.cli.migration.job.ImportReport;
import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares keys of the source and the target, and either repairs or records the differences. */
final class KeyPass {

  private static final int KEYS_PER_BATCH = 1000;

  /** The maximum memory of the values in one pipeline. A larger value is a batch of its own. */
  static final long MAX_BATCH_BYTES = 4L << 20;

  /** The size assumed for each value if the source rejects {@code MEMORY USAGE}. */
  private static final long UNKNOWN_VALUE_BYTES = MAX_BATCH_BYTES / 32;

  /** The comparison ignores data that expires this soon, because clocks differ slightly. */
  static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(1);

  private static final String FIRST_CURSOR = "0";

  private final SourceNodes source;
  private final TargetCache target;
  private final boolean skipsUnsupported;

  /** Receives the differences. Null if the pass repairs them instead. */
  private final @Nullable ImportReport report;

  private long repaired;

  KeyPass(
      SourceNodes source,
      TargetCache target,
      boolean skipsUnsupported,
      @Nullable ImportReport report) {
    this.source = source;
    this.target = target;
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
        scan(
            primary,
            database,
            filter,
            keys -> {
              visit(primary, database, keys);
              afterBatch.accept(keys.size());
            });
      }
    }
  }

  /** Visits the keys that only the target has. */
  void visitTarget(IntConsumer afterBatch) {
    for (int database : target.server().keyCounts().keySet()) {
      scan(
          target.server(),
          database,
          new String[0],
          keys -> {
            source
                .route(keys)
                .forEach(
                    (primary, group) -> visit(primary, database, absent(primary, database, group)));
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
      for (int from = 0; from < keys.size(); from += KEYS_PER_BATCH) {
        source
            .route(keys.subList(from, Math.min(keys.size(), from + KEYS_PER_BATCH)))
            .forEach((primary, group) -> visit(primary, database, group));
      }
    }
  }

  private static void scan(
      Server server, int database, String[] filter, Consumer<List<byte[]>> batches) {
    String cursor = FIRST_CURSOR;
    do {
      server.select(database);
      Server.Page page =
          server.scan(
              Stream.concat(Stream.of(cursor, "COUNT", KEYS_PER_BATCH), Stream.of(filter))
                  .toArray());
      batches.accept(page.keys());
      cursor = page.cursor();
    } while (!cursor.equals(FIRST_CURSOR));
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
      compare(database, keys, Collections.nCopies(keys.size(), Entry.MISSING), 0);
      return;
    }
    keys.forEach(key -> primary.send("MEMORY", "USAGE", key));
    long[] sizes = new long[keys.size()];
    for (int i = 0; i < sizes.length; i++) {
      sizes[i] =
          switch (primary.replyOrRejection()) {
            case null -> 0;
            case Long bytes -> bytes;
            default -> UNKNOWN_VALUE_BYTES;
          };
    }
    for (int from = 0, to = 0; from < sizes.length; from = to) {
      long bytes = sizes[to++];
      while (to < sizes.length && bytes + sizes[to] <= MAX_BATCH_BYTES) {
        bytes += sizes[to++];
      }
      List<byte[]> batch = keys.subList(from, to);
      compare(database, batch, read(primary, database, batch), primary.clockOffsetMs());
    }
  }

  /** Reads keys of the source. A skipped key counts as missing. */
  private List<Entry> read(Server primary, int database, List<byte[]> keys) {
    keys.forEach(key -> Entry.request(primary, key));
    List<Entry> entries = new ArrayList<>();
    for (byte[] key : keys) {
      Entry entry = Entry.read(primary);
      String problem = entry.payload() == null ? null : Payloads.unsupported(entry.payload());
      if (problem != null && !skipsUnsupported) {
        throw ImportJob.unsupported(Entry.name(database, key), "unsupported " + problem);
      } else if (problem != null && report != null) {
        report.skipped(Entry.name(database, key), "unsupported " + problem);
      }
      entries.add(problem == null ? entry : Entry.MISSING);
    }
    return entries;
  }

  private void compare(int database, List<byte[]> keys, List<Entry> entries, long clockOffsetMs) {
    keys.forEach(key -> Entry.request(target.server(), key));
    List<byte[]> staleKeys = new ArrayList<>();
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
        }
      } catch (BadPayloadException e) {
        throw new CliError(
            ExitCode.FAILED,
            "BAD_PAYLOAD",
            "cannot decode " + Entry.name(database, keys.get(i)) + ": " + e.getMessage(),
            "");
      }
    }
    target.write(database, staleKeys, replacements);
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
