package dev.trimaran.operations.backup;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.cache.core.commands.dump.Payloads;
import dev.trimaran.cache.core.store.rdb.BadPayloadException;
import dev.trimaran.cache.core.store.rdb.Crc64;
import dev.trimaran.cache.core.store.rdb.RdbVersion;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Assembles a Redis snapshot (an RDB file) from {@code DUMP} payloads. A payload already has the
 * file's encoding: a type, the value, and a trailer with a version and a checksum. The header has
 * the lowest version that the values need, so that as many releases as possible can load the file.
 */
final class RdbWriter implements Closeable {

  /** The size of a file without keys and libraries. */
  static final int EMPTY_BYTES = RdbVersion.HEADER_BYTES + 1 + Long.BYTES;

  private static final int EXPIRY_TIME_MS = 0xFC;
  private static final int DATABASE = 0xFE;
  private static final int END = 0xFF;
  private static final int LENGTH_32_BITS = 0x80;
  private static final int MAX_SHORT_LENGTH = 63;
  private static final int TRAILER_BYTES = 10;
  private static final int BUFFER_BYTES = 1 << 16;

  private final Path path;
  private final RdbFormat format;
  private final FileChannel file;
  private final DataOutputStream out;
  private int version = RdbVersion.REDIS_7_0;
  private int selected = -1;

  RdbWriter(Path path, RdbFormat format) throws IOException {
    this.path = path;
    this.format = format;
    file = DurableFiles.create(path);
    out =
        new DataOutputStream(
            new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES));
    out.write(RdbVersion.header(version));
  }

  /** Adds the reply of {@code FUNCTION DUMP}. */
  void addFunctions(byte[] payload) throws IOException {
    out.write(payload, 0, contentBytes(payload));
  }

  /**
   * Adds a key.
   *
   * @param expiryTimeMs the reply of {@code PEXPIRETIME}, which is negative without a TTL
   * @param dumped the reply of {@code DUMP}
   */
  void addKey(int database, byte[] key, long expiryTimeMs, byte[] dumped) throws IOException {
    byte[] payload;
    try {
      payload = format == RdbFormat.valkey ? Payloads.forValkey(dumped) : dumped;
      version = Math.max(version, Payloads.fileVersion(payload));
    } catch (BadPayloadException e) {
      throw new IOException("the cache sent a malformed DUMP payload", e);
    }
    if (database != selected) {
      selected = database;
      out.write(DATABASE);
      writeLength(database);
    }
    if (expiryTimeMs >= 0) {
      out.write(EXPIRY_TIME_MS);
      out.writeLong(Long.reverseBytes(expiryTimeMs));
    }
    int end = contentBytes(payload);
    out.write(payload[0]);
    writeLength(key.length);
    out.write(key);
    out.write(payload, 1, end - 1);
  }

  /** Returns the length of a payload without its trailer, and notes the payload's version. */
  private int contentBytes(byte[] payload) throws IOException {
    int end = payload.length - TRAILER_BYTES;
    if (end < 0) {
      throw new IOException("the cache sent a malformed DUMP payload");
    }
    version = Math.max(version, Short.reverseBytes(ByteBuffer.wrap(payload).getShort(end)));
    return end;
  }

  private void writeLength(int length) throws IOException {
    if (length <= MAX_SHORT_LENGTH) {
      out.write(length);
    } else {
      out.write(LENGTH_32_BITS);
      out.writeInt(length);
    }
  }

  /** Completes the file and syncs it. */
  void finish() throws IOException {
    out.write(END);
    out.flush();
    file.write(ByteBuffer.wrap(RdbVersion.header(version)), 0);
    out.writeLong(Long.reverseBytes(checksum()));
    out.flush();
    file.force(true);
  }

  /**
   * Reads the file back, because the checksum covers the header, which is known only at the end.
   */
  private long checksum() throws IOException {
    long checksum = 0;
    byte[] buffer = new byte[BUFFER_BYTES];
    try (InputStream in = Files.newInputStream(path)) {
      for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        checksum = Crc64.update(checksum, buffer, 0, length);
      }
    }
    return checksum;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
