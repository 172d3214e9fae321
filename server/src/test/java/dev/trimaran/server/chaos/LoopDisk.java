package dev.trimaran.server.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A real file system in an image file of its own, whose power a test can cut. Needs root. */
final class LoopDisk {

  /** The file is sparse. A node rejects writes when it has less than 256 MiB of free space. */
  private static final long IMAGE_BYTES = 2L << 30;

  private static final String UNSYNCED_TEXT = "This text is never synced.";

  private final Path mountPoint;
  private final Path image;
  private final Path unsynced;

  /** Formats a new image next to the mount point. Neither may exist yet. */
  LoopDisk(Path directory, String fileSystem) throws IOException, InterruptedException {
    mountPoint = Files.createDirectory(directory).toRealPath();
    image = Files.createFile(Path.of(mountPoint + ".img"));
    unsynced = mountPoint.resolve("unsynced");
    try (var file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(IMAGE_BYTES);
    }
    run("mkfs." + fileSystem, "-q", image.toString());
  }

  /** Mounts the image. The kernel detaches the loop device when the mount ends. */
  void mount() throws IOException, InterruptedException {
    run("mount", "-o", "loop", image.toString(), mountPoint.toString());
  }

  void unmount() throws IOException, InterruptedException {
    requireOwnMount();
    run("umount", mountPoint.toString());
  }

  /**
   * Shuts the file system down without flushing its data or its journal. All later I/O fails until
   * the image is mounted again.
   */
  void cutPower() throws IOException, InterruptedException {
    requireOwnMount();
    Files.writeString(unsynced, UNSYNCED_TEXT);
    run("xfs_io", "-x", "-c", "shutdown", mountPoint.toString());
  }

  /** Returns whether the last cut has lost the file that was written just before it. */
  boolean hasLostUnsyncedFile() throws IOException {
    boolean isLost = !Files.exists(unsynced) || !Files.readString(unsynced).equals(UNSYNCED_TEXT);
    Files.deleteIfExists(unsynced);
    return isLost;
  }

  /** A shutdown acts on whichever file system contains the path, which could be the machine's. */
  private void requireOwnMount() throws IOException, InterruptedException {
    String device = run("findmnt", "-n", "-o", "SOURCE", "--mountpoint", mountPoint.toString());
    assertThat(device).as("the device of %s", mountPoint).matches("/dev/loop[0-9]+");
    assertThat(run("losetup", "-n", "-O", "BACK-FILE", device))
        .as("the file behind %s", device)
        .isEqualTo(image.toString());
  }

  private static String run(String... command) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    assertThat(process.waitFor()).as("the exit code of %s: %s", List.of(command), output).isZero();
    return output;
  }
}
