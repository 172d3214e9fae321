package dev.trimaran.events.node.storage;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.events.core.index.SegmentDirectory;
import dev.trimaran.events.node.memory.CacheShare;
import dev.trimaran.events.node.memory.LruCache;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The caches of the index, the table and their readers. Recent commands get 7/16 of their memory,
 * blocks 6/16, and the index's directories and each of the readers' two caches 1/16. This class is
 * thread-safe.
 */
public final class IndexCaches {

  private static final long MAX_READER_CACHE_BYTES = 2 << 20;
  private static final long SMALL_BYTES = 256 << 10;

  /**
   * Identifies a block.
   *
   * @param file the first position of an index segment, or the ID of a run, which is negative
   */
  public record BlockKey(long file, long offset) {}

  private final MemoryAccount account;
  private final RecentCommands recent;

  /**
   * Index files are deliberately not memory-mapped. An I/O error then causes an exception, whereas
   * with a mapped file it could crash the process.
   */
  private final LruCache<BlockKey, ByteBuffer> blocks;

  private final LruCache<Long, SegmentDirectory> directories;
  private final List<LruCache<?, ?>> all = new CopyOnWriteArrayList<>();

  IndexCaches(MemoryAccount account, IndexConfig config) {
    this.account = account;
    this.recent = new RecentCommands(new CacheShare(account, 7, config.recentBytes()));
    this.blocks = new LruCache<>(new CacheShare(account, 6, config.cacheBytes()));
    this.directories = new LruCache<>(new CacheShare(account, 1, config.cacheBytes()));
    all.add(blocks);
    all.add(directories);
  }

  RecentCommands recent() {
    return recent;
  }

  LruCache<Long, SegmentDirectory> directories() {
    return directories;
  }

  public LruCache<BlockKey, ByteBuffer> blocks() {
    return blocks;
  }

  public <K, V> LruCache<K, V> newReaderCache() {
    var cache = new LruCache<K, V>(new CacheShare(account, 1, MAX_READER_CACHE_BYTES));
    all.add(cache);
    return cache;
  }

  /** Shrinks the caches to what the node's other work leaves them. */
  void trim() {
    recent.trim();
    all.forEach(LruCache::trim);
  }

  boolean areSmall() {
    return account.pool(Purpose.EVENT_CACHES).usedBytes() <= SMALL_BYTES;
  }

  void close() {
    recent.close();
    all.forEach(LruCache::close);
  }
}
