package dev.trimaran.raft.node.model;

import java.io.IOException;

/** Thrown when a file is intact but uses a format that this release cannot read. */
public final class OtherReleaseException extends IOException {

  private static final long serialVersionUID = 1L;

  private static final String REMEDY =
      "Nothing was changed: start the release that wrote it, or a later one";

  /**
   * Creates an exception for a file that contains something that this release does not recognize,
   * such as a new record type.
   *
   * @param description a description of the unrecognized content
   */
  public OtherReleaseException(String file, String description) {
    super(file + " has " + description + ". " + REMEDY);
  }

  /**
   * Creates an exception for a file with an unsupported format version.
   *
   * @param readable the highest version that this release can read
   */
  public OtherReleaseException(String file, int version, int readable) {
    super(
        file
            + " has format version "
            + version
            + ", and this release reads up to "
            + readable
            + ". "
            + REMEDY);
  }
}
