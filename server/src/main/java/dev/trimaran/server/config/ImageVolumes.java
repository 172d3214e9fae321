package dev.trimaran.server.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the data directory of a container. The images of one system use several directories, and a
 * user mounts a volume at the directory of the image that Trimaran replaces.
 *
 * @param root the root of the container's file system
 */
record ImageVolumes(Path root) {

  /**
   * Chooses a directory for a user who has named none. Data is never moved.
   *
   * @param released the directory that release 0.7.0 would choose, which wins if it has data
   * @param preferred the default
   * @param known all directories of this system's images
   */
  String choose(String released, String preferred, List<String> known) {
    if (hasFile(released, ".*")) {
      return released;
    }
    return isOnVolume(preferred)
        ? preferred
        : known.stream()
            .filter(each -> isOnVolume(each) && isWritable(resolve(each)))
            .findFirst()
            .orElse(preferred);
  }

  /** Returns warnings about data that a node in this directory does not use, or would lose. */
  List<String> warnings(String directory, List<String> known) {
    List<String> warnings = new ArrayList<>();
    for (String other : known) {
      if (!Path.of(directory).toAbsolutePath().startsWith(other) && hasFile(other, ".*")) {
        warnings.add(
            ("%s has data, but this node uses %s; to use the other data, name its directory in the"
                    + " container's settings")
                .formatted(other, directory));
      }
    }
    if (!mounts().isEmpty() && !isOnVolume(directory)) {
      warnings.add(
          "%s is not on a volume, so its data disappears with the container; mount a volume there"
              .formatted(directory));
    }
    return warnings;
  }

  /** Returns whether the name of a file in or below the directory matches a regular expression. */
  boolean hasFile(String directory, String name) {
    try (Stream<Path> files = Files.list(resolve(directory))) {
      return files.anyMatch(file ->
          Files.isDirectory(file)
              ? hasFile(directory + "/" + file.getFileName(), name)
              : file.getFileName().toString().matches(name));
    } catch (IOException | UncheckedIOException e) {
      return false; // It is missing, or belongs to root, as lost+found does.
    }
  }

  private boolean isOnVolume(String directory) {
    Path path = Path.of(directory).toAbsolutePath().normalize();
    String innermost = "/";
    boolean isDurable = false;
    for (String mount : mounts()) {
      String point = mount.split(" ", -1)[4].replace("\\040", " ");
      if (path.startsWith(point) && point.length() >= innermost.length()) {
        innermost = point;
        isDurable = !point.equals("/") && !mount.contains(" - tmpfs ");
      }
    }
    return isDurable;
  }

  private List<String> mounts() {
    try {
      return Files.readAllLines(root.resolve("proc/self/mountinfo"), ISO_8859_1);
    } catch (IOException e) {
      return List.of(); // Only Linux has containers and this file.
    }
  }

  private static boolean isWritable(Path path) {
    Path parent = path.getParent();
    return Files.exists(path) || parent == null ? Files.isWritable(path) : isWritable(parent);
  }

  private Path resolve(String directory) {
    return root.resolve(directory.substring(1));
  }
}
