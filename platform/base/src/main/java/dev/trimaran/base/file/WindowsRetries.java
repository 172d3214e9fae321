package dev.trimaran.base.file;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** On Windows, a file operation can fail while a virus scanner or a reader has the file open. */
public final class WindowsRetries {
  /** The pause starts at 1 ms and doubles with each retry, for a total of about 2 s. */
  private static final int MAX_RETRIES = 11;

  /** A file operation that is safe to repeat after a failure. */
  public interface Operation {
    void run() throws IOException;
  }

  private WindowsRetries() {}

  /** Runs an operation on a file. On other systems, the first failure is final. */
  public static void run(Path file, Operation operation) throws IOException {
    for (int retries = 0; ; retries++) {
      try {
        operation.run();
        return;
      } catch (FileSystemException e) {
        if (!Platform.hasWindowsRules(file)
            || e instanceof NoSuchFileException
            || retries == MAX_RETRIES) {
          throw e;
        }
        try {
          Thread.sleep(1L << retries);
        } catch (InterruptedException interrupted) {
          Thread.currentThread().interrupt();
          throw e;
        }
      }
    }
  }
}
