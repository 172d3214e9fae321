package dev.trimaran.base.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomePathsTest {

  @TempDir private Path directory = Path.of("");

  private Path expand(String text) {
    return HomePaths.expand(Path.of(text), directory.resolve("home"), directory);
  }

  @Test
  void onlyALeadingTildeIsExpanded() {
    assertThat(expand("~/a/b")).isEqualTo(directory.resolve("home/a/b"));
    assertThat(expand("~/../b").normalize()).isEqualTo(directory.resolve("b"));
    assertThat(expand("~")).isEqualTo(directory.resolve("home"));
    assertThat(HomePaths.of("./~/a~")).isEqualTo(Path.of("./~/a~"));
  }

  @Test
  void anotherUsersHomeAndAnExistingLiteralPathAreRejected() throws IOException {
    Files.createDirectories(directory.resolve("~/orders"));

    assertThatThrownBy(() -> expand("~ann/a")).hasMessageContaining("write an absolute path");
    assertThatThrownBy(() -> expand("~/orders")).hasMessageContaining("to keep using it");
  }
}
