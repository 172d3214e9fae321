package dev.trimaran.client.failure;

import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.function.Function;

/**
 * Words failures for users.
 *
 * @hidden for Trimaran's own modules
 */
public final class Failures {

  private Failures() {}

  /** Returns the reason for a failure, taken from its root cause. */
  public static String reason(Throwable failure) {
    Throwable root = failure;
    boolean isConnecting = root instanceof ConnectException;
    while (root.getCause() != null) {
      root = root.getCause();
      isConnecting |= root instanceof ConnectException;
    }
    String message = root.getMessage();
    return switch (root) {
      case NoSuchFileException e -> e.getFile() + ": no such file or directory";
      case AccessDeniedException e -> e.getFile() + ": permission denied";
      case NotDirectoryException e -> e.getFile() + ": not a directory";
      case FileAlreadyExistsException e -> e.getFile() + ": a file with this name already exists";
      case DirectoryNotEmptyException e -> e.getFile() + ": the directory is not empty";
      case UnknownHostException _ -> "unknown host " + message;
      case Throwable _ when message != null -> message;
      case Throwable _ -> isConnecting ? "connection refused" : "the connection was closed";
    };
  }

  /**
   * Describes an I/O exception. For a file system exception, the description is its {@link
   * #reason}. For any other exception, it is the exception's own message, if there is one.
   */
  public static String describe(IOException failure) {
    return failure instanceof FileSystemException || failure.getMessage() == null
        ? reason(failure)
        : failure.getMessage();
  }

  /** Returns a copy with other texts. */
  public static TrimaranException reword(
      TrimaranException failure, String message, String newHint) {
    return failure.copy(message, newHint);
  }

  /** Returns a copy that records which phrases its texts contain. */
  public static TrimaranException mentioning(TrimaranException failure, Phrase... used) {
    return failure.copyMentioning(used);
  }

  /** Returns a copy with a program's own wording for its phrases. */
  public static TrimaranException rephrase(
      TrimaranException failure, Function<Phrase, String> wording) {
    return failure.copyRephrased(wording);
  }
}
