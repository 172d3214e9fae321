package dev.trimaran.io.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.simulation.windows.WindowsFileSystem;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This test is not in the module of {@link DurableFiles}, which cannot use the simulation. */
class WindowsDurableFilesTest {
  private final WindowsFileSystem windows = new WindowsFileSystem();

  @TempDir Path directory;

  @Test
  void retriesWhileAVirusScannerHasTheFileOpen() throws IOException {
    Path real = Files.writeString(directory.resolve("file"), "old");
    Path file = windows.view(real);
    windows.hold(file, 3);
    DurableFiles.write(file, "new");
    assertThat(real).hasContent("new");
    windows.hold(file, 3);
    DurableFiles.delete(file);
    assertThat(directory).isEmptyDirectory();
    assertThat(windows.openFiles()).isEmpty();
  }

  @Test
  @Tag("slow")
  void failsIfTheRenamedFileCannotBeSynced() {
    Path file = windows.view(directory.resolve("file"));
    windows.deny(file);
    assertThatThrownBy(() -> DurableFiles.write(file, "new"))
        .isInstanceOf(AccessDeniedException.class);
  }
}
