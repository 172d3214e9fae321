package dev.trimaran.events.client.archive;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Iterator;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/** Reads the entries of a backup in order, verifying each entry before returning it. */
public final class BackupReader implements AutoCloseable {

  /**
   * The maximum entry size. This limit exceeds the size of a log segment file, so no valid entry
   * can reach it. A larger length therefore indicates corruption.
   */
  private static final int MAX_ENTRY_BYTES = 64 << 20;

  private static final int BUFFER_BYTES = 1 << 18;

  private final Iterator<BackupPart> parts;
  private @Nullable BackupPart part;
  private @Nullable DataInputStream in;
  private CRC32C crc = new CRC32C();
  private long next = 1;

  BackupReader(List<BackupPart> parts) {
    this.parts = parts.iterator();
  }

  /**
   * Returns the next entry, or null at the end of the backup.
   *
   * @throws BadBackupException if the backup is corrupt
   */
  public @Nullable ArchivedEntry next() throws IOException {
    while (true) {
      DataInputStream input = in;
      BackupPart currentPart = part;
      if (input == null || currentPart == null) {
        if (!parts.hasNext()) {
          return null;
        }
        begin(parts.next());
        continue;
      }
      try {
        int length = input.readInt();
        if (length != PartFooter.MARK) {
          return entry(input, length);
        }
        end(input, currentPart);
      } catch (EOFException e) {
        throw BadBackupException.damaged(currentPart.file(), "it is truncated");
      } catch (IllegalArgumentException e) {
        throw BadBackupException.damaged(currentPart.file(), String.valueOf(e.getMessage()));
      }
    }
  }

  private void begin(BackupPart opened) throws IOException {
    part = opened;
    crc = new CRC32C();
    DataInputStream input =
        new DataInputStream(
            new CheckedInputStream(
                new BufferedInputStream(Files.newInputStream(opened.file()), BUFFER_BYTES), crc));
    in = input;
    try {
      PartHeader _ = PartHeader.read(input);
      check(input, "its header");
    } catch (IllegalArgumentException e) {
      throw BadBackupException.damaged(opened.file(), String.valueOf(e.getMessage()));
    }
  }

  private ArchivedEntry entry(DataInputStream input, int length) throws IOException {
    if (length < 0 || length > MAX_ENTRY_BYTES) {
      throw new IllegalArgumentException("entry " + next + " has the invalid length " + length);
    }
    int kind = input.readInt();
    long index = input.readLong();
    long term = input.readLong();
    byte[] data = input.readNBytes(length);
    if (data.length < length) {
      throw new EOFException();
    }
    check(input, "entry " + next);
    if (index != next) {
      throw new IllegalArgumentException("expected entry " + next + " but found entry " + index);
    }
    next++;
    return new ArchivedEntry(index, term, kind, data);
  }

  private void end(DataInputStream input, BackupPart currentPart) throws IOException {
    PartFooter footer = PartFooter.read(input);
    check(input, "its footer");
    if (footer.lastIndex() != next - 1 || input.read() >= 0) {
      throw new IllegalArgumentException("its entries do not match its footer");
    }
    close();
  }

  /** Verifies everything read so far against the next stored checksum. */
  private void check(DataInputStream input, String description) throws IOException {
    int expected = (int) crc.getValue();
    if (input.readInt() != expected) {
      throw new IllegalArgumentException("the checksum of " + description + " does not match");
    }
  }

  @Override
  public void close() throws IOException {
    DataInputStream input = in;
    in = null;
    part = null;
    if (input != null) {
      input.close();
    }
  }
}
