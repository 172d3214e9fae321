package dev.trimaran.events.node.storage;

import java.util.Locale;

/** The names of the index's files. */
final class IndexFileNames {

  static final String DIRECTORY = "index";
  static final String REMEDY =
      "The node deletes the file and rebuilds it from the log; try again later, or restart the"
          + " node";
  private static final String SUFFIX = ".idx";

  private IndexFileNames() {}

  /** Returns the path of the file for the segment that starts at a position. */
  static String path(long first) {
    return DIRECTORY + "/" + name(first);
  }

  static String name(long first) {
    return String.format(Locale.ROOT, "%020d%s", first, SUFFIX);
  }

  /** Returns the first position of the segment with the given path. */
  static long first(String path) {
    return Long.parseLong(path, DIRECTORY.length() + 1, path.length() - SUFFIX.length(), 10);
  }

  static boolean isSegment(String name) {
    return name.length() == 20 + SUFFIX.length()
        && name.endsWith(SUFFIX)
        && name.chars().limit(20).allMatch(digit -> digit >= '0' && digit <= '9');
  }
}
