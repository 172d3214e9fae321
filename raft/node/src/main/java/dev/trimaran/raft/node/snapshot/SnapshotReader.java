package dev.trimaran.raft.node.snapshot;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.OtherReleaseException;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.model.WrongDirectoryException;
import dev.trimaran.raft.node.wire.FrameCodec;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Reads a snapshot file and verifies its checksums. All methods block. */
public final class SnapshotReader implements Closeable {

  private static final int BUFFER_BYTES = 1 << 20;

  private final DiskFile file;
  private final long size;
  private final SnapshotMeta meta;
  private final byte[] sessions;
  private ByteBuffer buffer = ByteBuffer.allocate(0);
  private long position;
  private long chunks;
  private boolean ended;

  private SnapshotReader(DiskFile file, String fullName, StorageIdentity identity)
      throws IOException {
    this.file = file;
    this.size = file.size();
    this.meta = header(fullName, identity);
    byte[] first = chunk(Format.SESSIONS_CHUNK);
    if (first == null) {
      throw damagedFileError("it has no session table");
    }
    this.sessions = first;
  }

  /**
   * Opens the file at {@code path}.
   *
   * @throws DamagedFileException if the header or the session table is corrupt
   */
  public static SnapshotReader open(Disk disk, String path, StorageIdentity identity)
      throws IOException {
    DiskFile file = disk.open(path, Disk.IoQueue.BULK);
    try {
      return new SnapshotReader(file, disk.describe(path), identity);
    } catch (IOException e) {
      file.close();
      throw e;
    }
  }

  public SnapshotMeta meta() {
    return meta;
  }

  /** Returns the encoded session table, which is used to detect duplicate commands. */
  public byte[] sessions() {
    return sessions;
  }

  /**
   * Returns the state machine's data. The stream throws {@link DamagedFileException} when it
   * reaches a corrupt chunk.
   */
  public InputStream machine() {
    return new MachineStream();
  }

  /** Reads and verifies the rest of the file. */
  public void verify() throws IOException {
    long _ = verify(Long.MAX_VALUE);
  }

  /** Verifies about {@code bytes} more bytes. Returns the number read, which is 0 at the end. */
  long verify(long bytes) throws IOException {
    long start = position;
    while (position - start < bytes && chunk(Format.STATE_MACHINE_CHUNK) != null) {
      // skip the data; each chunk is verified
    }
    return position - start;
  }

  @Override
  public void close() {
    file.close();
  }

  private SnapshotMeta header(String fullName, StorageIdentity identity) throws IOException {
    ByteBuffer head = ByteBuffer.wrap(readBytes(Format.HEADER_BYTES));
    if (head.getLong() != Format.MAGIC) {
      throw damagedFileError("it does not have a snapshot header");
    }
    int version = head.getInt();
    var found = new StorageIdentity(head.getLong(), head.getLong(), identity.node());
    int length = head.getInt();
    if (length < 0 || length > Format.MAX_META_BYTES) {
      throw damagedFileError("its header is unreadable");
    }
    byte[] encoded = readBytes(length);
    CRC32C crc = new CRC32C();
    crc.update(head.array());
    crc.update(encoded);
    if (ByteBuffer.wrap(readBytes(Integer.BYTES)).getInt() != (int) crc.getValue()) {
      throw damagedFileError("the checksum of its header does not match");
    }
    if (version != Format.VERSION) {
      throw new OtherReleaseException(fullName, version, Format.VERSION);
    }
    if (!found.equals(identity)) {
      throw new WrongDirectoryException(fullName, found, identity);
    }
    try {
      return FrameCodec.decodeMeta(encoded);
    } catch (DecodeException e) {
      throw damagedFileError(e.getMessage());
    }
  }

  /** Reads the next chunk, which must have the given kind. Returns null at the end of the file. */
  private byte @Nullable [] chunk(byte kind) throws IOException {
    if (ended) {
      return null;
    }
    ByteBuffer head = ByteBuffer.wrap(readBytes(Format.CHUNK_HEADER_BYTES));
    byte found = head.get();
    int length = head.getInt();
    if (length < 0 || length > size - position) {
      throw damagedFileError("a chunk is longer than the file");
    }
    byte[] data = readBytes(length);
    if (head.getInt() != Format.crc(found, data)) {
      throw damagedFileError("the checksum of a chunk does not match");
    }
    if (found == kind) {
      chunks++;
      return data;
    }
    boolean valid =
        found == Format.END_CHUNK
            && length == Long.BYTES
            && ByteBuffer.wrap(data).getLong() == chunks
            && position == size;
    if (!valid) {
      throw damagedFileError("a chunk is out of place");
    }
    ended = true;
    return null;
  }

  private byte[] readBytes(int length) throws IOException {
    if (length > size - position) {
      throw damagedFileError("the file ends early");
    }
    byte[] bytes = new byte[length];
    int done = 0;
    while (done < length) {
      if (!buffer.hasRemaining()) {
        refill();
      }
      int part = Math.min(length - done, buffer.remaining());
      buffer.get(bytes, done, part);
      done += part;
      position += part;
    }
    return bytes;
  }

  private void refill() throws IOException {
    int wanted = (int) Math.min(BUFFER_BYTES, size - position);
    buffer = ByteBuffer.allocate(wanted);
    int read;
    try {
      read = file.read(position, buffer);
    } catch (IOException e) {
      throw damagedFileError("it cannot be read: " + e.getMessage());
    }
    if (read < wanted) {
      throw damagedFileError("the file cannot be read to its end");
    }
    buffer.flip();
  }

  private DamagedFileException damagedFileError(@Nullable String description) {
    return new DamagedFileException(
        file.path(), position, description == null ? "unreadable" : description);
  }

  private final class MachineStream extends InputStream {

    private final byte[] single = new byte[1];
    private ByteBuffer data = ByteBuffer.allocate(0);

    @Override
    public int read() throws IOException {
      return read(single, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(single[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      if (length == 0) {
        return 0;
      }
      while (!data.hasRemaining()) {
        byte[] next = chunk(Format.STATE_MACHINE_CHUNK);
        if (next == null) {
          return -1;
        }
        data = ByteBuffer.wrap(next);
      }
      int part = Math.min(length, data.remaining());
      data.get(into, offset, part);
      return part;
    }

    @Override
    public int available() {
      return data.remaining();
    }
  }
}
