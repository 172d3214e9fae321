package dev.trimaran.raft.node.model;

import dev.trimaran.base.port.Disk;
import java.io.IOException;

/**
 * Thrown when a stored file is corrupt and the damage may affect data that has been acknowledged.
 */
public final class DamagedFileException extends IOException {

  private static final long serialVersionUID = 1L;

  private final String file;
  private final long offset;
  private final String description;
  private final String remedy;

  /** The path of the file as shown in the message. */
  private final String fullName;

  /**
   * Creates an exception without recovery instructions. Instructions can be added later with {@link
   * #withRemedy}.
   */
  public DamagedFileException(String file, long offset, String description) {
    this(file, offset, description, "");
  }

  /**
   * Creates an exception with recovery instructions.
   *
   * @param remedy the instructions for the operator
   */
  public DamagedFileException(String file, long offset, String description, String remedy) {
    this(file, file, offset, description, remedy);
  }

  private DamagedFileException(
      String file, String fullName, long offset, String description, String remedy) {
    super(
        (fullName + " is damaged at offset " + offset + ": " + description + ". " + remedy)
            .strip());
    this.fullName = fullName;
    this.remedy = remedy;
    this.file = file;
    this.offset = offset;
    this.description = description;
  }

  /** Returns a copy with the given recovery instructions. */
  public DamagedFileException withRemedy(String newRemedy) {
    return withCause(new DamagedFileException(file, fullName, offset, description, newRemedy));
  }

  /**
   * Returns a copy whose message contains the file's full path. All Raft groups of a node use the
   * same file names, so a relative path could point the operator to the wrong file.
   */
  public DamagedFileException on(Disk disk) {
    return withCause(
        new DamagedFileException(file, disk.describe(file), offset, description, remedy));
  }

  private DamagedFileException withCause(DamagedFileException improved) {
    improved.initCause(this);
    return improved;
  }

  /** Returns the path of the damaged file, relative to the directory of its Raft group. */
  public String file() {
    return file;
  }

  /** Returns the byte offset of the damage. */
  public long offset() {
    return offset;
  }
}
