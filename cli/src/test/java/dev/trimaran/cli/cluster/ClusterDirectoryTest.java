package dev.trimaran.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterDirectoryTest {

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "./.trimaran, --dir ./.trimaran",
        "/srv/José/c-1, --dir /srv/José/c-1",
        "/My Projects/c, --dir '/My Projects/c'",
        "/a;b, --dir '/a;b'",
        "/$HOME/*, --dir '/$HOME/*'",
        "/ann's/c, --dir '/ann'\\''s/c'",
        "~/c, --dir '~/c'"
      })
  void theOptionCanBePastedIntoAShell(String path, String option) {
    assertThat(new ClusterDirectory(Path.of(path)).dirOption()).isEqualTo(option);
  }
}
