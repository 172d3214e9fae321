package dev.trimaran.io.disk;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Adds the cause and a remedy to file system errors, whose messages often contain only a path. The
 * advice never suggests switching to another directory, because the node would then start without
 * its data.
 */
final class AccessErrors {

  private AccessErrors() {}

  /**
   * Returns an exception that includes advice, or the original exception if there is no advice for
   * it.
   *
   * @param root the data directory
   */
  static IOException explained(IOException failure, Path root) {
    if (!(failure instanceof FileSystemException known) || known.getFile() == null) {
      return failure;
    }
    String file = known.getFile();
    String reason = String.valueOf(known.getReason());
    FileSystemException advised;
    if (known instanceof AccessDeniedException) {
      Path denied = root.getFileSystem().getPath(file);
      advised = new AccessDeniedException(file, null, denial(denied, root));
    } else if (reason.contains("Read-only file system")) {
      advised = withAdvice(known, "Mount the volume of " + root + " with write access");
    } else if (reason.contains("Too many open files")) {
      advised = withAdvice(known, "Raise the open file limit, for example with ulimit -n");
    } else if (reason.contains("No space left on device")) {
      advised = withAdvice(known, "Free space on the volume, but delete nothing in " + root);
    } else {
      return failure;
    }
    advised.initCause(failure);
    return advised;
  }

  private static FileSystemException withAdvice(FileSystemException failure, String advice) {
    return new FileSystemException(failure.getFile(), null, failure.getReason() + ". " + advice);
  }

  private static String denial(Path denied, Path root) {
    // If the file is missing or unreachable, the nearest visible ancestor denied the access.
    Path obstacle = denied;
    while (!Files.exists(obstacle) && obstacle.getParent() != null) {
      obstacle = obstacle.getParent();
    }
    String user = System.getProperty("user.name", "?");
    String facts =
        "permission denied. This process runs as user %s, and %s belongs to %s. "
            .formatted(user, obstacle, owner(obstacle));
    if (!obstacle.startsWith(root)) {
      return facts
          + "Make sure that %s exists and that this user can enter and write to it".formatted(root);
    }
    return facts
        + "Run the process as the owner of the files, or give this user read and write access to"
        + " everything in %s (chown -R, then chmod -R u+rwX)".formatted(root);
  }

  private static String owner(Path file) {
    try {
      return "user " + Files.getOwner(file).getName();
    } catch (IOException | UnsupportedOperationException _) {
      return "an unknown user";
    }
  }
}
