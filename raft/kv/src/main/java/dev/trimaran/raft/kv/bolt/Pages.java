package dev.trimaran.raft.kv.bolt;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The layout of bbolt's pages. All numbers are little-endian, and sizes below are in bytes.
 *
 * <pre>
 *   page header      id 8, flags 2, element count 2, overflow pages 4
 *   leaf element     flags 4, key offset 4, key length 4, value length 4
 *   branch element   key offset 4, key length 4, child page 8
 *   bucket value     root page 8 (0 if a leaf page follows inline), sequence 8
 *   meta page        header, magic 4, version 4, page size 4, flags 4, root bucket 16,
 *                    freelist page 8, page count 8, transaction ID 8, checksum 8
 * </pre>
 *
 * <p>The elements follow the header, and the keys and values follow the elements. A key's offset is
 * relative to its element, and a value directly follows its key.
 */
final class Pages {

  static final int MAGIC = 0xED0CDAED;
  static final int VERSION = 2;

  static final int HEADER_BYTES = 16;
  static final int ELEMENT_BYTES = 16;
  static final int BUCKET_BYTES = 16;

  static final int FLAGS_OFFSET = 8;
  static final int COUNT_OFFSET = 10;
  static final int OVERFLOW_OFFSET = 12;

  static final short BRANCH = 0x01;
  static final short LEAF = 0x02;
  static final short META = 0x04;
  static final short FREELIST = 0x10;

  /** The flag of a leaf element whose value is a bucket. */
  static final int BUCKET_ELEMENT = 0x01;

  static final int META_PAGES = 2;
  static final int MAGIC_OFFSET = 16;
  static final int VERSION_OFFSET = 20;
  static final int PAGE_SIZE_OFFSET = 24;
  static final int ROOT_OFFSET = 32;
  static final int FREELIST_OFFSET = 48;
  static final int PAGE_COUNT_OFFSET = 56;
  static final int TRANSACTION_OFFSET = 64;
  static final int CHECKSUM_OFFSET = 72;
  static final int META_BYTES = 80;

  private static final long FNV_OFFSET_BASIS = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  private Pages() {}

  static ByteBuffer allocate(int bytes) {
    return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /**
   * Returns the checksum of a meta page: 64-bit FNV-1a of the fields between header and checksum.
   */
  static long checksum(ByteBuffer meta) {
    long hash = FNV_OFFSET_BASIS;
    for (int i = HEADER_BYTES; i < CHECKSUM_OFFSET; i++) {
      hash = (hash ^ (meta.get(i) & 0xFF)) * FNV_PRIME;
    }
    return hash;
  }
}
