package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Disk;
import java.io.IOException;

/**
 * Thrown when a log or snapshot file is corrupt in a part that had already been synced to disk.
 * Such a file cannot be repaired by truncating it, because that would lose acknowledged changes.
 */
public final class DamagedFileException extends IOException {

  private static final long serialVersionUID = 1L;

  private static final String REMEDY =
      "Truncating it could lose acknowledged changes. Restore the file from a backup. To start with"
          + " an empty cache instead, move the files cache-* and any dump.rdb out of ";

  private final String file;
  private final long offset;
  private final String finding;

  DamagedFileException(Disk disk, String file, long offset, String description) {
    this(
        disk.describe(file) + " is damaged at offset " + offset + ": " + description,
        disk,
        file,
        offset);
  }

  private DamagedFileException(String finding, Disk disk, String file, long offset) {
    super(finding + ". " + REMEDY + disk.place());
    this.file = file;
    this.offset = offset;
    this.finding = finding;
  }

  /** Returns the message without the instructions for the operator. */
  String finding() {
    return finding;
  }

  /** Returns the file's name within the data directory. */
  public String file() {
    return file;
  }

  /** Returns the byte offset of the corruption. */
  public long offset() {
    return offset;
  }
}
