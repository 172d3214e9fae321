package dev.trimaran.operations.importer.job;

import dev.trimaran.base.codec.Digests;
import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.TrimaranException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The keys, leases and libraries that the import has written to the target. Without {@code
 * --overwrite}, an importer replaces or deletes nothing else, so the data of other clients
 * survives.
 *
 * <p>The file is a sequence of 64-bit hashes. An item's hash is synced before the item is written
 * to the target. A missing hash stops the import, and never causes a deletion. The file is loaded
 * only for the first lookup, which a copy into an empty target does not need. This class is
 * thread-safe.
 */
public final class OwnedData {

  /** The number of obsolete hashes that are tolerated in addition to one for each key. */
  static final long MAX_OBSOLETE = 1_000_000;

  /** The maximum size of {@link #recent}. Beyond it, the file is loaded again. */
  private static final int MAX_RECENT = 200_000;

  private static final String PRESENT = "owned-data";

  /** Passes the hash of each item in the target to a consumer. */
  @FunctionalInterface
  public interface Inventory {
    void forEach(LongConsumer items);
  }

  private final Path file;
  private final boolean overwrites;
  private final Set<Long> recent = new HashSet<>();

  /** The file's hashes without the {@link #recent} ones, or null if they are not loaded. */
  private long @Nullable [] sorted;

  private long size;

  /** The size above which {@link #compact} counts the target's keys again. */
  private long maxSize = MAX_OBSOLETE;

  public OwnedData(ImportJob job, ImportState state) {
    file = state.ownedFile();
    overwrites = job.overwrites();
    size = file.toFile().length() / Long.BYTES; // The next write replaces a partial hash.
  }

  /** Returns whether the import has the file, which release 0.3.0 did not write. */
  public static boolean existsFor(ImportState state) {
    return state.number(PRESENT) == 1;
  }

  /** Returns the hash of an item that is identified by a number and byte strings. */
  public static long hash(long number, byte[]... parts) {
    MessageDigest digest = Digests.sha256();
    digest.update(ByteBuffer.allocate(Long.BYTES).putLong(number).array());
    for (byte[] part : parts) {
      digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(part.length).array());
      digest.update(part);
    }
    return ByteBuffer.wrap(digest.digest()).getLong();
  }

  /** Takes over the existing data that {@link ImportJob#begin} has allowed the import to change. */
  public synchronized void begin(ImportState state, Inventory target) {
    if (overwrites || !existsFor(state)) {
      replace(overwrites || state.isResumed() ? target : _ -> {});
      state.save(Map.of(PRESENT, "1"));
    }
  }

  /** Records items that the import is about to write. */
  public synchronized void add(List<Long> items) {
    if (items.isEmpty()) {
      return;
    }
    ByteBuffer bytes = ByteBuffer.allocate(items.size() * Long.BYTES);
    items.forEach(bytes::putLong);
    try (var channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      Channels.newOutputStream(channel.position(size * Long.BYTES)).write(bytes.array());
      channel.force(false);
    } catch (IOException e) {
      throw failed(e);
    }
    size += items.size();
    if (sorted != null && recent.size() < MAX_RECENT) {
      recent.addAll(items);
    } else {
      unload();
    }
  }

  /** Returns whether the import may replace or delete an item. */
  public synchronized boolean contains(long item) {
    return overwrites || recent.contains(item) || Arrays.binarySearch(load(), item) >= 0;
  }

  /** Stops the import unless it may replace or delete an item. */
  public void require(long item, Supplier<String> name) {
    if (!contains(item)) {
      throw TrimaranException.failed(
          "TARGET_CHANGED",
          "another client has written the " + name.get() + " to the target",
          "to discard that client's writes, stop it and run the same command with --overwrite");
    }
  }

  /** Drops the hashes of deleted items if they fill most of the file, which limits its size. */
  public synchronized void compact(LongSupplier targetKeys, Inventory target) {
    if (size > maxSize) {
      maxSize = MAX_OBSOLETE + 2 * targetKeys.getAsLong();
    }
    if (size > maxSize) {
      replace(kept ->
          target.forEach(item -> {
            if (contains(item)) {
              kept.accept(item);
            }
          }));
    }
  }

  private void replace(Inventory items) {
    try {
      DurableFiles.replace(
          file,
          out ->
              items.forEach(item -> {
                try {
                  out.write(ByteBuffer.allocate(Long.BYTES).putLong(item).array());
                } catch (IOException e) {
                  throw failed(e);
                }
              }));
      size = Files.size(file) / Long.BYTES;
    } catch (IOException e) {
      throw failed(e);
    }
    unload();
  }

  private long[] load() {
    if (sorted != null) {
      return sorted;
    }
    long[] items = new long[Math.toIntExact(size)];
    if (size > 0) {
      try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
        for (int i = 0; i < items.length; i++) {
          items[i] = in.readLong();
        }
      } catch (IOException e) {
        throw failed(e);
      }
    }
    Arrays.sort(items);
    sorted = items;
    return items;
  }

  private void unload() {
    sorted = null;
    recent.clear();
  }

  private TrimaranException failed(IOException cause) {
    return TrimaranException.failed(
        "BAD_STATE",
        "cannot use the state file " + file + ": " + Failures.describe(cause),
        "check the free space and the permissions of its directory, then run the same command again");
  }
}
