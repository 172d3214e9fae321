package dev.trimaran.raft.node.model;

import dev.trimaran.base.port.Disk;
import java.io.IOException;

/** A stored file is damaged, and cutting it would lose acknowledged data. */
public final class DamagedFileException extends IOException {

  private static final long serialVersionUID = 1L;

  private final String file;
  private final long offset;
  private final String what;
  private final String remedy;

  /** The file as the message names it. */
  private final String fullName;

  /** Damage for which the caller knows a remedy, see {@link #withRemedy}. */
  public DamagedFileException(String file, long offset, String what) {
    this(file, offset, what, "");
  }

  /**
   * @param remedy the steps for the operator
   */
  public DamagedFileException(String file, long offset, String what, String remedy) {
    this(file, file, offset, what, remedy);
  }

  private DamagedFileException(
      String file, String fullName, long offset, String what, String remedy) {
    super((fullName + " is damaged at offset " + offset + ": " + what + ". " + remedy).strip());
    this.fullName = fullName;
    this.remedy = remedy;
    this.file = file;
    this.offset = offset;
    this.what = what;
  }

  /** The same, with the steps for the operator. */
  public DamagedFileException withRemedy(String newRemedy) {
    return causing(new DamagedFileException(file, fullName, offset, what, newRemedy));
  }

  /**
   * The same, with the full path of the file in its message. Every Raft group of a node has files
   * of the same names, so the relative path would point an operator to the wrong file.
   */
  public DamagedFileException on(Disk disk) {
    return causing(new DamagedFileException(file, disk.describe(file), offset, what, remedy));
  }

  private DamagedFileException causing(DamagedFileException improved) {
    improved.initCause(this);
    return improved;
  }

  /** The damaged file, relative to the directory of its Raft group. */
  public String file() {
    return file;
  }

  /** Where in the file, in bytes. */
  public long offset() {
    return offset;
  }
}
