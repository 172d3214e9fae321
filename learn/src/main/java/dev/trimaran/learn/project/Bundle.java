package dev.trimaran.learn.project;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The manual and the source files that the build copies into this module's JAR file (see its POM).
 * Each file is named by its path in the repository.
 */
final class Bundle {

  private static final String PREFIX = "dev/trimaran/learn/project/bundle/";

  private final Path location = Libraries.location(Bundle.class);

  /** Returns the paths of all files below a directory, in sorted order. */
  List<String> list(String directory) throws IOException {
    if (!Files.isDirectory(location)) {
      try (var jar = new ZipFile(location.toFile())) {
        return jar.stream()
            .map(ZipEntry::getName)
            .filter(name -> name.startsWith(PREFIX + directory + "/") && !name.endsWith("/"))
            .map(name -> name.substring(PREFIX.length()))
            .sorted()
            .toList();
      }
    }
    Path root = root();
    if (!Files.isDirectory(root.resolve(directory))) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(root.resolve(directory))) {
      return files
          .filter(Files::isRegularFile)
          .map(file -> root.relativize(file).toString().replace(File.separatorChar, '/'))
          .sorted()
          .toList();
    }
  }

  Optional<byte[]> read(String path) throws IOException {
    if (Files.isDirectory(location)) {
      Path file = root().resolve(path);
      return Files.isRegularFile(file) ? Optional.of(Files.readAllBytes(file)) : Optional.empty();
    }
    try (InputStream in = Bundle.class.getResourceAsStream("/" + PREFIX + path)) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    }
  }

  /** A build without Maven, as in an IDE, has no copies in learn/target/classes. */
  private Path root() {
    Path copies = location.resolve(PREFIX);
    return Files.isDirectory(copies) ? copies : location.resolve("../../..").normalize();
  }
}
