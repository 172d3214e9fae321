package dev.trimaran.base.file;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Expands {@code ~} where no shell has done so: in a file, an environment variable or {@code
 * --flag=~/x}. Otherwise the data would go to a directory named {@code ~} in the working directory.
 */
public final class HomePaths {

  /** A path with {@code ~} that cannot be expanded safely. The message has a remedy. */
  public static final class AmbiguousPathException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    AmbiguousPathException(String message) {
      super(message);
    }
  }

  private HomePaths() {}

  /**
   * Converts a path that a user has written. A leading {@code ~} stands for the home directory.
   *
   * @throws AmbiguousPathException if the home directory is unknown, or the literal path exists
   */
  public static Path of(String text) {
    Path path = Path.of(text);
    if (!text.startsWith("~")) {
      return path;
    }
    String home =
        Objects.requireNonNullElse(System.getenv("HOME"), System.getProperty("user.home"));
    return expand(path, Path.of(home), Path.of(""));
  }

  static Path expand(Path path, Path home, Path workingDirectory) {
    if (!path.startsWith("~") || !home.isAbsolute()) {
      throw new AmbiguousPathException(
          "the home directory in '" + path + "' is unknown; write an absolute path");
    }
    Path expanded = Path.of(home.toString(), path.toString().substring(1));
    // Releases before 0.9.0 stored data there, and a node must not silently start without it.
    if (Files.exists(workingDirectory.resolve(path))) {
      throw new AmbiguousPathException(
          "'%s' means %s, but ./%1$s exists; move it there, or write ./%1$s to keep using it"
              .formatted(path, expanded));
    }
    return expanded;
  }
}
