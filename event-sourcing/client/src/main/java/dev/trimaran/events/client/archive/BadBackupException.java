package dev.trimaran.events.client.archive;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Thrown when a directory is not a backup or the backup is corrupt. The message names the file and
 * explains how to fix the problem.
 */
public final class BadBackupException extends IOException {

  private static final long serialVersionUID = 1L;

  BadBackupException(Path file, String what, String remedy) {
    super(file + ": " + what + "; " + remedy);
  }

  /** Creates the exception for a corrupt backup file. */
  static BadBackupException damaged(Path part, String what) {
    return new BadBackupException(
        part,
        "damaged: " + what,
        "replace this file with an intact copy, or remove it and all later parts and run the backup"
            + " again to continue from there");
  }
}
