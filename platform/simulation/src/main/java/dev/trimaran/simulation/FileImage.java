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

  static final int SECTOR_BYTES = 512;
  static final int PAGE_BYTES = 4096;
  private static final int SECTORS_PER_PAGE = PAGE_BYTES / SECTOR_BYTES;
  private static final byte[] ZEROS = new byte[PAGE_BYTES];

  /**
   * The durable content of a page, and the set of sectors that have changed since the last sync.
   */
  private static final class DirtyPage {
    final byte @Nullable [] durable;
    int dirtySectors;

    /** Whether a sync of the page failed. Later syncs skip the page until it is rewritten. */
    boolean syncFailed;

    DirtyPage(byte @Nullable [] durable) {
      this.durable = durable;
    }
  }

  private byte[] @Nullable [] pages = new byte[4][];
  private final Map<Integer, DirtyPage> dirtyPages = new TreeMap<>();
  private final BitSet unreadable = new BitSet();
  private long size;
  private long durableSize;

  /**
   * The error that all writes fail with until the file is reopened, or null if the file is
   * writable.
   */
  @Nullable IOException writeError;

  long size() {
    return size;
  }

  int read(long position, ByteBuffer into) throws IOException {
    int total = (int) Math.min(into.remaining(), Math.max(0, size - position));
    int badSector = unreadable.nextSetBit((int) (position / SECTOR_BYTES));
    if (badSector >= 0 && badSector * (long) SECTOR_BYTES < position + total) {
      throw new IOException("Input/output error");
    }
    int remaining = total;
    long at = position;
    while (remaining > 0) {
      int offset = (int) (at % PAGE_BYTES);
      int length = Math.min(remaining, PAGE_BYTES - offset);
      byte[] page = page((int) (at / PAGE_BYTES));
      into.put(page == null ? ZEROS : page, offset, length);
      at += length;
      remaining -= length;
    }
    return total;
  }

  void write(long position, ByteBuffer data) {
    long at = position;
    while (data.hasRemaining()) {
      int number = (int) (at / PAGE_BYTES);
      int offset = (int) (at % PAGE_BYTES);
      int length = Math.min(data.remaining(), PAGE_BYTES - offset);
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
        zeros.clear().limit((int) Math.min(size - at, PAGE_BYTES - at % PAGE_BYTES));
        if (page((int) (at / PAGE_BYTES)) != null) {
          write(at, zeros.duplicate());
        }
      }
    }
    size = newSize;
  }

  void sync() {
    dirtyPages.values().removeIf(dirtyPage -> !dirtyPage.syncFailed);
    durableSize = size;
  }

  /**
   * Simulates a failed sync. Later syncs skip the pages that were dirty, unless those pages are
   * written again. This models Linux, which reports the failure once and then treats the unwritten
   * pages as clean.
   */
  void markSyncFailed() {
    dirtyPages.values().forEach(dirtyPage -> dirtyPage.syncFailed = true);
  }

  /**
   * Simulates a crash. Each unsynced sector keeps its new content with the probability {@code
   * survival}, and otherwise reverts to its durable content.
   */
  void crash(SeededRandomness random, double survival) {
    for (Map.Entry<Integer, DirtyPage> entry : dirtyPages.entrySet()) {
      byte[] page = pages[entry.getKey()];
      byte[] durable = entry.getValue().durable == null ? ZEROS : entry.getValue().durable;
      for (int sector = 0; sector < SECTORS_PER_PAGE; sector++) {
        boolean dirty = (entry.getValue().dirtySectors & (1 << sector)) != 0;
        if (dirty && page != null && random.nextDouble() >= survival) {
          System.arraycopy(
              durable, sector * SECTOR_BYTES, page, sector * SECTOR_BYTES, SECTOR_BYTES);
        }
      }
    }
    if (size != durableSize && random.nextDouble() >= survival) {
      size = durableSize;
    }
    zeroBeyondSize();
    dirtyPages.clear();
    durableSize = size;
  }

  void breakSector(long position) {
    unreadable.set((int) (position / SECTOR_BYTES));
  }

  /** Inverts one bit, both in the current content and in the content that would survive a crash. */
  void flip(long position, int bit) {
    int number = (int) (position / PAGE_BYTES);
    byte mask = (byte) (1 << bit);
    byte[] page = page(number);
    if (page == null) {
      page = new byte[PAGE_BYTES];
      pages = Arrays.copyOf(pages, Math.max(number + 1, pages.length));
      pages[number] = page;
    }
    page[(int) (position % PAGE_BYTES)] ^= mask;
    DirtyPage dirtyPage = dirtyPages.get(number);
    if (dirtyPage != null && dirtyPage.durable != null) {
      dirtyPage.durable[(int) (position % PAGE_BYTES)] ^= mask;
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
    DirtyPage dirtyPage = dirtyPages.get(number);
    if (dirtyPage == null) {
      dirtyPage = new DirtyPage(page == null ? null : page.clone());
      dirtyPages.put(number, dirtyPage);
    }
    for (int sector = offset / SECTOR_BYTES;
        sector <= (offset + length - 1) / SECTOR_BYTES;
        sector++) {
      dirtyPage.dirtySectors |= 1 << sector;
    }
    dirtyPage.syncFailed = false;
    int first = number * SECTORS_PER_PAGE;
    unreadable.clear(
        first + offset / SECTOR_BYTES, first + (offset + length - 1) / SECTOR_BYTES + 1);
    if (page == null) {
      page = new byte[PAGE_BYTES];
      pages[number] = page;
    }
    return page;
  }

  private void zeroBeyondSize() {
    for (int number = (int) (size / PAGE_BYTES); number < pages.length; number++) {
      byte[] page = pages[number];
      if (page != null) {
        int from = number == size / PAGE_BYTES ? (int) (size % PAGE_BYTES) : 0;
        Arrays.fill(page, from, PAGE_BYTES, (byte) 0);
      }
    }
  }
}
