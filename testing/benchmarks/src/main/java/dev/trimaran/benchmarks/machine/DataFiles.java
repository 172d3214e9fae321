package dev.trimaran.benchmarks.machine;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lists a server's files. Unlike {@link Files#walk}, it tolerates files that the server deletes.
 */
public final class DataFiles {

  private DataFiles() {}

  /** Returns the files below a directory whose names end with a suffix. */
  public static List<File> find(Path directory, String suffix) {
    return walk(directory.toFile()).filter(file -> file.getName().endsWith(suffix)).toList();
  }

  private static Stream<File> walk(File file) {
    File[] children = file.listFiles();
    return children == null ? Stream.of(file) : Stream.of(children).flatMap(DataFiles::walk);
  }
}
