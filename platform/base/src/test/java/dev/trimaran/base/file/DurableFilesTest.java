package dev.trimaran.base.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
  @TempDir Path directory;

  private static String mode(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
  void createsPrivateParentsAndDoesNotInheritThePermissionsOfTheOldFile() throws IOException {
    Path file = directory.resolve("a/b/file");
    DurableFiles.write(file, "one");
    assertThat(mode(directory.resolve("a"))).isEqualTo("rwx------");
    DurableFiles.writePublic(file, "two");
    assertThat(mode(file)).isEqualTo("rw-r--r--");
    DurableFiles.write(file, "three");
    assertThat(mode(file)).isEqualTo("rw-------");
    assertThat(file).hasContent("three");
  }

  @Test
  void aFailedWriteKeepsTheOldContentAndLeavesNoTemporaryFile() throws IOException {
    Path file = directory.resolve("file");
    DurableFiles.write(file, "old");
    assertThatThrownBy(() ->
            DurableFiles.replace(
                file,
                out -> {
                  out.write(new byte[100_000]);
                  throw new IOException("full");
                }))
        .hasMessage("full");
    assertThat(file).hasContent("old");
    assertThat(directory.toFile().list()).containsExactly("file");
  }
}
