package dev.trimaran.embedded;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberDirectoryTest {

  @Test
  void onlyANewMemberNeedsFreeSpace(@TempDir Path parent) throws IOException {
    try (var directory = MemberDirectory.claim(parent, "a").orElseThrow()) {
      directory.checkSpace(MemberDirectory.MIN_FREE_BYTES);
      assertThatThrownBy(() -> directory.checkSpace(MemberDirectory.MIN_FREE_BYTES - 1))
          .hasMessageContaining("has 255 MiB");

      Files.createDirectory(directory.path());
      directory.checkSpace(0);
    }
  }
}
