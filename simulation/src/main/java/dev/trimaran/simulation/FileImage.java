package dev.trimaran.simulation;

import dev.trimaran.base.random.SeededRandomness;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The content of one simulated file. This class holds the current bytes, which readers see. For
 * each page that has changed since the last sync, it also holds the previously synced bytes,
 * because a crash may revert the page to them. Pages that were never written use no memory.
 */
final class FileImage {

  static final int SECTOR = 512;
  static final int PAGE = 4096;
  private static final int SECTORS = PAGE / SECTOR;
  private static final byte[] ZEROS = new byte[PAGE];

  /**
   * The durable content of a page, and the set of sectors that have changed since the last sync.
   */
  private static final class Shadow {
    final byte @Nullable [] durable;
    int dirtySectors;

    /** Whether a sync of the page failed. Later syncs skip the page until it is rewritten. */
    boolean syncFailed;

    Shadow(byte @Nullable [] durable) {
      this.durable = durable;
    }
  }

  private byte[] @Nullable [] pages = new byte[4][];
  private final Map<Integer, Shadow> shadows = new TreeMap<>();
  private final BitSet unreadable = new BitSet();
  private long size;
  private long durableSize;

  /**
   * The error that all writes fail with until the file is reopened, or null if the file is
   * writable.
   */
  @Nullable IOException broken;

  long size() {
    return size;
  }

  int read(long position, ByteBuffer into) throws IOException {
    int total = (int) Math.min(into.remaining(), Math.max(0, size - position));
    int badSector = unreadable.nextSetBit((int) (position / SECTOR));
    if (badSector >= 0 && badSector * (long) SECTOR < position + total) {
      throw new IOException("Input/output error");
    }
    int remaining = total;
    long at = position;
    while (remaining > 0) {
      int offset = (int) (at % PAGE);
      int length = Math.min(remaining, PAGE - offset);
      byte[] page = page((int) (at / PAGE));
      into.put(page == null ? ZEROS : page, offset, length);
      at += length;
      remaining -= length;
    }
    return total;
  }

  void write(long position, ByteBuffer data) {
    long at = position;
    while (data.hasRemaining()) {
      int number = (int) (at / PAGE);
      int offset = (int) (at % PAGE);
      int length = Math.min(data.remaining(), PAGE - offset);
      if (page(number) == null && isZero(data, length)) {
        data.position(data.position() + length);
      } else {
        data.get(pageForWrite(number, offset, length), offset, length);
      }
      at += length;
    }
    size = Math.max(size, at);
  }

  void truncate(long newSize) {
    if (newSize < size) {
      ByteBuffer zeros = ByteBuffer.wrap(ZEROS);
      for (long at = newSize; at < size; at += zeros.limit()) {
        zeros.clear().limit((int) Math.min(size - at, PAGE - at % PAGE));
        if (page((int) (at / PAGE)) != null) {
          write(at, zeros.duplicate());
        }
      }
    }
    size = newSize;
  }

  void sync() {
    shadows.values().removeIf(shadow -> !shadow.syncFailed);
    durableSize = size;
  }

  /**
   * Simulates a failed sync. Later syncs skip the pages that were dirty, unless those pages are
   * written again. This models Linux, which reports the failure once and then treats the unwritten
   * pages as clean.
   */
  void markSyncFailed() {
    shadows.values().forEach(shadow -> shadow.syncFailed = true);
  }

  /**
   * Simulates a crash. Each unsynced sector keeps its new content with the probability {@code
   * survival}, and otherwise reverts to its durable content.
   */
  void crash(SeededRandomness random, double survival) {
    for (Map.Entry<Integer, Shadow> entry : shadows.entrySet()) {
      byte[] page = pages[entry.getKey()];
      byte[] durable = entry.getValue().durable == null ? ZEROS : entry.getValue().durable;
      for (int sector = 0; sector < SECTORS; sector++) {
        boolean dirty = (entry.getValue().dirtySectors & (1 << sector)) != 0;
        if (dirty && page != null && random.nextDouble() >= survival) {
          System.arraycopy(durable, sector * SECTOR, page, sector * SECTOR, SECTOR);
        }
      }
    }
    if (size != durableSize && random.nextDouble() >= survival) {
      size = durableSize;
    }
    zeroBeyondSize();
    shadows.clear();
    durableSize = size;
  }

  void breakSector(long position) {
    unreadable.set((int) (position / SECTOR));
  }

  /** Inverts one bit, both in the current content and in the content that would survive a crash. */
  void flip(long position, int bit) {
    int number = (int) (position / PAGE);
    byte mask = (byte) (1 << bit);
    byte[] page = page(number);
    if (page == null) {
      page = new byte[PAGE];
      pages = Arrays.copyOf(pages, Math.max(number + 1, pages.length));
      pages[number] = page;
    }
    page[(int) (position % PAGE)] ^= mask;
    Shadow shadow = shadows.get(number);
    if (shadow != null && shadow.durable != null) {
      shadow.durable[(int) (position % PAGE)] ^= mask;
    }
  }

  private byte @Nullable [] page(int number) {
    return number < pages.length ? pages[number] : null;
  }

  private static boolean isZero(ByteBuffer data, int length) {
    for (int i = data.position(); i < data.position() + length; i++) {
      if (data.get(i) != 0) {
        return false;
      }
    }
    return true;
  }

  private byte[] pageForWrite(int number, int offset, int length) {
    if (number >= pages.length) {
      pages = Arrays.copyOf(pages, Math.max(number + 1, pages.length * 2));
    }
    byte[] page = pages[number];
    Shadow shadow = shadows.get(number);
    if (shadow == null) {
      shadow = new Shadow(page == null ? null : page.clone());
      shadows.put(number, shadow);
    }
    for (int sector = offset / SECTOR; sector <= (offset + length - 1) / SECTOR; sector++) {
      shadow.dirtySectors |= 1 << sector;
    }
    shadow.syncFailed = false;
    int first = number * SECTORS;
    unreadable.clear(first + offset / SECTOR, first + (offset + length - 1) / SECTOR + 1);
    if (page == null) {
      page = new byte[PAGE];
      pages[number] = page;
    }
    return page;
  }

  private void zeroBeyondSize() {
    for (int number = (int) (size / PAGE); number < pages.length; number++) {
      byte[] page = pages[number];
      if (page != null) {
        int from = number == size / PAGE ? (int) (size % PAGE) : 0;
        Arrays.fill(page, from, PAGE, (byte) 0);
      }
    }
  }
}
