package dev.trimaran.base.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FileTreesTest {

  @Test
  void deletesNestedDirectoriesAndAcceptsAMissingRoot(@TempDir Path directory) throws IOException {
    Path root = directory.resolve("root");
    Files.writeString(Files.createDirectories(root.resolve("a/b")).resolve("file"), "text");

    FileTrees.delete(root);
    FileTrees.delete(root);

    assertThat(directory).isEmptyDirectory();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs symbolic links")
  void keepsTheTargetOfASymbolicLink(@TempDir Path directory) throws IOException {
    Path target = Files.createDirectory(directory.resolve("target"));
    Path file = Files.writeString(target.resolve("file"), "text");
    Path root = Files.createDirectory(directory.resolve("root"));
    Files.createSymbolicLink(root.resolve("link"), target);

    FileTrees.delete(root);

    assertThat(root).doesNotExist();
    assertThat(file).exists();
  }
}
