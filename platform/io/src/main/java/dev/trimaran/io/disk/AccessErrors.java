package dev.trimaran.io.disk;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Adds the cause and a remedy to file system errors, whose messages often contain only a path. The
 * remedy never suggests using a different data directory, because the node would then start without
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
  static IOException explain(IOException failure, Path root) {
    if (!(failure instanceof FileSystemException fileSystemError)
        || fileSystemError.getFile() == null) {
      return failure;
    }
    String file = fileSystemError.getFile();
    String reason = String.valueOf(fileSystemError.getReason());
    FileSystemException advised;
    if (fileSystemError instanceof AccessDeniedException) {
      Path denied = root.getFileSystem().getPath(file);
      advised = new AccessDeniedException(file, null, describeDenial(denied, root));
    } else if (reason.contains("Read-only file system")) {
      advised = withAdvice(fileSystemError, "Mount the volume of " + root + " with write access");
    } else if (reason.contains("Too many open files")) {
      advised =
          withAdvice(fileSystemError, "Raise the open file limit, for example with ulimit -n");
    } else if (reason.contains("No space left on device")) {
      advised =
          withAdvice(fileSystemError, "Free space on the volume, but delete nothing in " + root);
    } else {
      return failure;
    }
    advised.initCause(failure);
    return advised;
  }

  private static FileSystemException withAdvice(FileSystemException failure, String advice) {
    return new FileSystemException(failure.getFile(), null, failure.getReason() + ". " + advice);
  }

  private static String describeDenial(Path denied, Path root) {
    // If the file is missing or cannot be reached, report the nearest ancestor directory that is
    // visible. Its permissions caused the error.
    Path blockingPath = denied;
    while (!Files.exists(blockingPath) && blockingPath.getParent() != null) {
      blockingPath = blockingPath.getParent();
    }
    String user = System.getProperty("user.name", "?") + userId();
    String facts =
        "permission denied. This process runs as user %s, and %s belongs to %s. "
            .formatted(user, blockingPath, owner(blockingPath));
    if (!blockingPath.startsWith(root)) {
      return facts
          + "Make sure that %s exists and that this user can enter and write to it".formatted(root);
    }
    return facts
        + "Run the process as the owner of the files, or give this user read and write access to"
        + " everything in %s (chown -R, then chmod -R u+rwX)".formatted(root);
  }

  /** A container's users have other names on its host. */
  private static String userId() {
    try {
      return " (ID " + Files.getAttribute(Path.of("/proc/self"), "unix:uid") + ")";
    } catch (IOException | UnsupportedOperationException e) {
      return "";
    }
  }

  private static String owner(Path file) {
    try {
      return "user " + Files.getOwner(file).getName();
    } catch (IOException | UnsupportedOperationException e) {
      return "an unknown user";
    }
  }
}
