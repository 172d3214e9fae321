package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither a restart nor {@code ACL LOAD} removes the password or restores an older one. */
final class SavedUsersTest {
  @TempDir Path directory;
  private Optional<String> configured = Optional.empty();
  private String lastReply = "";

  /** Starts a cache, sends the requests, and returns the passwords that it accepts afterwards. */
  private List<String> acceptedAfter(String... requests) throws IOException {
    try (FileDisk disk = FileDisk.open(directory, "test");
        RunningCache cache = RunningCache.start(disk, configured);
        PlainClient client = new PlainClient(cache.address())) {
      for (String request : requests) {
        lastReply = client.ask(request);
      }
      List<String> accepted = new ArrayList<>();
      for (String password : List.of("old", "new", "any")) {
        if (client.ask("AUTH default " + password).equals("+OK")) {
          accepted.add(password);
        }
      }
      return accepted;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "user app on >pw", "user default on nopass ~* +@all"})
  void aFileWithoutAPasswordKeepsTheConfiguredOne(String file) throws IOException {
    Files.writeString(directory.resolve("users.acl"), file);
    configured = Optional.of("new");
    assertThat(acceptedAfter("AUTH new", "ACL LOAD")).containsExactly("new");
    assertThat(lastReply).isEqualTo("+OK");
  }

  @Test
  void aFileWithARotatedPasswordIsRejected() throws IOException {
    acceptedAfter("ACL SETUSER default >old", "ACL SAVE");
    configured = Optional.of("new");
    assertThat(acceptedAfter("AUTH new", "ACL LOAD")).containsExactly("new");
    assertThat(lastReply).contains("has been replaced");
    acceptedAfter("AUTH new", "CONFIG SET requirepass old", "ACL LOAD");
    assertThat(lastReply).isEqualTo("+OK");
  }

  @Test
  void loadingRevertsAnUnsavedPassword() throws IOException {
    assertThat(
            acceptedAfter(
                "ACL SETUSER default >old", "ACL SAVE", "ACL SETUSER default >new", "ACL LOAD"))
        .containsExactly("old");
  }

  @ParameterizedTest
  @ValueSource(strings = {"old", "\"\""})
  void theMostRecentlySavedFileTakesPrecedence(String earlier) throws IOException {
    acceptedAfter(
        "CONFIG SET requirepass " + earlier,
        "CONFIG REWRITE",
        "ACL SETUSER default resetpass >new",
        "ACL SAVE");
    assertThat(acceptedAfter()).containsExactly("new");
    acceptedAfter("AUTH new", "CONFIG SET requirepass old", "CONFIG REWRITE");
    assertThat(acceptedAfter()).containsExactly("old");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void editedFilesAreReadAndAnEmptySavedPasswordIsIgnored(String encoding) throws IOException {
    Charset charset = Charset.forName(encoding);
    Files.writeString(
        directory.resolve("users.acl"), "\uFEFF# users\ruser default on >new ~* +set \r", charset);
    Files.writeString(
        directory.resolve("parameters.conf"),
        "\uFEFFrequirepass \"\" \rmaxmemory 1\t\r\n",
        charset);
    assertThat(acceptedAfter("AUTH new", "SET k v")).containsExactly("new");
    assertThat(lastReply).startsWith("-OOM");
  }

  @Test
  void aUserCreatedAtRunTimeRestrictsAccess() throws IOException {
    try (RunningCache cache = RunningCache.start();
        PlainClient client = new PlainClient(cache.address())) {
      Await.until("the cache is open", () -> !cache.node().restrictsAccess());
      client.ask("ACL SETUSER app on >pw");
      Await.until("the cache restricts access", cache.node()::restrictsAccess);
    }
  }
}
