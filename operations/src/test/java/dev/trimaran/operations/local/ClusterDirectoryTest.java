package dev.trimaran.operations.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.local.LocalCredentials;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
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
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX paths")
  void quotesTheDirectoryOptionForAShell(String path, String option) {
    assertThat(new WritableDirectory(Path.of(path)).dirOption()).isEqualTo(option);
  }

  @Test
  void readsALayoutThatAnEditorHasSaved(@TempDir Path directory) throws IOException {
    Files.writeString(
        directory.resolve("cluster.properties"),
        "\uFEFFnodes=1 \rhost=127.0.0.1 \r\nport-base=2379\t\n");
    assertThat(new ClusterDirectory(directory).endpoints(Service.KV))
        .containsExactly("127.0.0.1:2379");
  }

  @Test
  void aDamagedLayoutDoesNotTurnSecurityOff(@TempDir Path directory) throws IOException {
    var cluster = new WritableDirectory(directory);
    WritableDirectory.createSecret(
        new LocalCredentials(directory).file(LocalCredentials.Password.EVENTS_OPS));
    WritableDirectory.setMark(cluster.loginsMark(), true);
    Files.writeString(directory.resolve("cluster.properties"), "");
    assertThatThrownBy(cluster::layout)
        .isInstanceOfSatisfying(
            TrimaranException.class, e -> assertThat(e.hint()).contains("secure=true"));
    assertThatThrownBy(() -> SecurityRequest.DEFAULT.requireNeverSecured(cluster))
        .hasMessageContaining("secure=true");
  }
}
