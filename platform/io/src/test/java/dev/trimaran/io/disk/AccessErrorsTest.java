package dev.trimaran.io.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.port.Disk.IoQueue;
import dev.trimaran.simulation.windows.WindowsFileSystem;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Errors report the cause, and never give advice that would start a node without its data. */
class AccessErrorsTest {

  /** Denies access even when the tests run as root. */
  private final WindowsFileSystem files = new WindowsFileSystem();

  @TempDir Path directory;

  @Test
  void aFileOfAnotherUserIsReportedWithItsOwner() throws IOException {
    Path segment = Files.createFile(directory.resolve("segment"));
    files.deny(segment);
    try (FileDisk disk = FileDisk.open(files.view(directory), "test")) {
      assertThatThrownBy(() -> disk.open("segment", IoQueue.LOG))
          .isInstanceOf(AccessDeniedException.class)
          .hasMessageContaining(segment + " belongs to user " + Files.getOwner(segment).getName())
          .hasMessageContaining("everything in " + directory + " (chown -R");
    }
  }

  @Test
  void anInaccessibleDirectoryIsNotTreatedAsEmpty() throws IOException {
    Path group = directory.resolve("group");
    Files.createDirectories(group.resolve("wal"));
    files.deny(group);
    try (FileDisk disk = FileDisk.open(files.view(directory), "test")) {
      assertThatThrownBy(() -> disk.list("group/wal")).hasMessageContaining(group + " belongs to");
      assertThatThrownBy(() -> disk.exists("group/end"))
          .hasMessageContaining(group + " belongs to");
    }
  }

  @Test
  void aDataDirectoryThatCannotBeCreatedNamesItsParent() {
    files.deny(directory);
    assertThatThrownBy(() -> FileDisk.open(files.view(directory.resolve("data")), "test"))
        .hasMessageContaining(directory + " belongs to")
        .hasMessageContaining("Make sure that " + directory.resolve("data") + " exists");
  }

  @Test
  void givesSpecificAdviceForEachOperatingSystemLimit() {
    Map.of(
            "Read-only file system", "with write access",
            "Too many open files", "ulimit -n",
            "No space left on device", "delete nothing")
        .forEach((reason, advice) ->
            assertThat(AccessErrors.explain(new FileSystemException("f", null, reason), directory))
                .hasMessageContainingAll(reason, advice));
  }
}
