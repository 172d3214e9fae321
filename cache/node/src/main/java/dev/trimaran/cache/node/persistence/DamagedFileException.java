package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Disk;
import java.io.IOException;

/**
 * A file is damaged where it was durable once: cutting it there would lose acknowledged changes.
 */
public final class DamagedFileException extends IOException {

  private static final long serialVersionUID = 1L;

  private static final String REMEDY =
      "Truncating it could lose acknowledged changes. Restore the file from a backup. To start with"
          + " an empty cache instead, move the files cache-* and any dump.rdb out of ";

  private final String file;
  private final long offset;

  DamagedFileException(Disk disk, String file, long offset, String what) {
    super(
        disk.describe(file)
            + " is damaged at offset "
            + offset
            + ": "
            + what
            + ". "
            + REMEDY
            + disk.place());
    this.file = file;
    this.offset = offset;
  }

  /** Its name in the directory. */
  public String file() {
    return file;
  }

  /** Where in the file, in bytes. */
  public long offset() {
    return offset;
  }
}
