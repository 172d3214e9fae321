package dev.trimaran.events.client.archive;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Thrown when a directory is not a backup or the backup is corrupt. The message names the file and
 * explains how to fix the problem.
 */
public final class BadBackupException extends IOException {

  private static final long serialVersionUID = 1L;

  public BadBackupException(Path file, String problem, String remedy) {
    super(file + ": " + problem + "; " + remedy);
  }

  /** Creates the exception for a corrupt backup file. */
  static BadBackupException damaged(Path part, String problem) {
    return new BadBackupException(
        part,
        "damaged: " + problem,
        "replace this file with an intact copy, or remove it and all later parts and run the backup"
            + " again to continue from there");
  }
}
