package dev.trimaran.cli.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.events.client.archive.PrivateFiles;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Assembles a Redis snapshot (an RDB file) from {@code DUMP} payloads. A payload already has the
 * file's encoding: a type, the value, and a trailer with a version and a checksum. No value is
 * therefore decoded.
 */
final class RdbWriter implements Closeable {

  private static final int EXPIRY_TIME_MS = 0xFC;
  private static final int DATABASE = 0xFE;
  private static final int END = 0xFF;
  private static final int LENGTH_32_BITS = 0x80;
  private static final int MAX_SHORT_LENGTH = 63;
  private static final int TRAILER_BYTES = 10;
  private static final int BUFFER_BYTES = 1 << 16;

  /** The version of Redis 7.0, the first that has function libraries. */
  private static final int MIN_VERSION = 10;

  private final FileChannel file;
  private final DataOutputStream out;
  private int version = MIN_VERSION;
  private int selected = -1;

  RdbWriter(Path path) throws IOException {
    file = PrivateFiles.create(path);
    out =
        new DataOutputStream(
            new BufferedOutputStream(Channels.newOutputStream(file), BUFFER_BYTES));
    out.write(header());
  }

  private byte[] header() {
    return String.format(Locale.ROOT, "REDIS%04d", version).getBytes(US_ASCII);
  }

  /** Adds the reply of {@code FUNCTION DUMP}. */
  void addFunctions(byte[] payload) throws IOException {
    out.write(payload, 0, contentBytes(payload));
  }

  /**
   * Adds a key.
   *
   * @param expiryTimeMs the reply of {@code PEXPIRETIME}, which is negative without a TTL
   * @param payload the reply of {@code DUMP}
   */
  void addKey(int database, byte[] key, long expiryTimeMs, byte[] payload) throws IOException {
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
    out.writeLong(0); // Zero disables the file's own checksum; the manifest has a stronger one.
    out.flush();
    file.position(0);
    out.write(header());
    out.flush();
    file.force(true);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
