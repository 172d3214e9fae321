package dev.trimaran.raft.node.snapshot;

import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.wire.FrameCodec;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.zip.CRC32C;

/**
 * The format of a snapshot file, which consists of a header followed by chunks. All numbers are
 * big-endian.
 *
 * <pre>
 *   header:  magic u64, version u32, cluster ID u64, group ID u64,
 *            length u32, encoded SnapshotMeta, CRC u32 (of the preceding bytes)
 *   chunk:   kind u8, length u32, CRC u32 (of the other three fields), data
 * </pre>
 *
 * <p>The first chunk holds the session table, which is used to detect duplicate commands. Any
 * number of state machine chunks follow. The final chunk marks the end of the file and holds the
 * number of preceding chunks.
 */
final class Format {

  static final String DIRECTORY = "snapshot";
  static final long MAGIC = 0x5452494d534e5031L; // "TRIMSNP1"
  static final int VERSION = 1;
  static final int HEADER_BYTES = 32;
  static final int CHUNK_HEADER_BYTES = 9;
  static final int MAX_META_BYTES = 64 << 10;

  static final byte SESSIONS_CHUNK = 1;
  static final byte STATE_MACHINE_CHUNK = 2;
  static final byte END_CHUNK = 3;

  private Format() {}

  /**
   * Returns the path of the snapshot with the given last index and term. File names sort by index.
   */
  static String path(long index, long term) {
    return DIRECTORY + String.format(Locale.ROOT, "/%016x-%016x.snap", index, term);
  }

  static boolean isSnapshot(String name) {
    return name.matches("[0-9a-f]{16}-[0-9a-f]{16}\\.snap");
  }

  /** Extracts the index from a snapshot's file name. */
  static long index(String path) {
    return Long.parseUnsignedLong(path, path.length() - 38, path.length() - 22, 16);
  }

  /** Extracts the term from a snapshot's file name. */
  static long term(String path) {
    return Long.parseUnsignedLong(path, path.length() - 21, path.length() - 5, 16);
  }

  static ByteBuffer header(StorageIdentity identity, SnapshotMeta meta) {
    byte[] encoded = FrameCodec.encodeMeta(meta);
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + encoded.length + Integer.BYTES);
    out.putLong(MAGIC)
        .putInt(VERSION)
        .putLong(identity.clusterId())
        .putLong(identity.group())
        .putInt(encoded.length)
        .put(encoded);
    CRC32C crc = new CRC32C();
    crc.update(out.array(), 0, out.position());
    return out.putInt((int) crc.getValue()).flip();
  }

  static ByteBuffer chunk(byte kind, byte[] data) {
    ByteBuffer out = ByteBuffer.allocate(CHUNK_HEADER_BYTES + data.length);
    out.put(kind).putInt(data.length).putInt(crc(kind, data)).put(data);
    return out.flip();
  }

  static ByteBuffer end(long chunks) {
    return chunk(END_CHUNK, ByteBuffer.allocate(Long.BYTES).putLong(chunks).array());
  }

  static int crc(byte kind, byte[] data) {
    CRC32C crc = new CRC32C();
    crc.update(kind);
    crc.update(ByteBuffer.allocate(Integer.BYTES).putInt(data.length).flip());
    crc.update(data);
    return (int) crc.getValue();
  }
}
