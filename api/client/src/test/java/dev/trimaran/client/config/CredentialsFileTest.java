package dev.trimaran.client.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialsFileTest {

  @TempDir private Path directory = Path.of("");

  private Map<Service, Credentials> read(String text) throws IOException {
    Files.writeString(directory.resolve("a"), " from file \n");
    Files.writeString(directory.resolve("b"), "");
    return CredentialsFile.read(Files.writeString(directory.resolve("prod.conf"), text));
  }

  @Test
  void readsCredentialsAndResolvesPathsRelativeToTheFile() throws IOException {
    var read =
        read(
            "\uFEFF# production\r\ntls-ca=a\r\n\r\n cache-tls-ca = b\nkv-user = root\nkv-password-file = a\n"
                + "events-user = admin\nevents-password = \" p #1\"\ncache-password = a=b#\\\n");
    Credentials shared = Credentials.NONE.withTrusted(directory.resolve("a"));
    assertThat(read)
        .containsEntry(Service.KV, shared.withLogin("root", "from file"))
        .containsEntry(Service.EVENTS, shared.withLogin("admin", " p #1"))
        .containsEntry(
            Service.CACHE, shared.withTrusted(directory.resolve("b")).withLogin("", "a=b#\\"));
    assertThat(read("cache-password = x")).containsEntry(Service.KV, Credentials.NONE);
    assertThat(read("tls = true").values()).allMatch(Credentials::usesTls);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          hush                                      | 1 | not name = value
          ;hush==                                   | 2 | unknown
          kv-user = a;kv-user = b                   | 2 | already set in line 1
          kv-user =                                 | 1 | no value
          kv-user = a                               | 1 | needs kv-password
          events-password = hush                    | 1 | needs events-user
          cache-password = hush # old               | 1 | comment
          cache-password = "hush                    | 1 | unmatched quote
          cache-password=hush;cache-password-file=a | 2 | is set too
          cache-password-file = hush                | 1 | does not exist
          cache-password-file = b                   | 1 | blank
          tls-cert = a                              | 1 | needs tls-key
          tls-ca = a;tls = false                    | 2 | only be true
          """)
  void namesTheInvalidLineWithoutRevealingAPassword(String text, int line, String problem) {
    assertThatThrownBy(() -> read(text.replace(';', '\n')))
        .hasMessageStartingWith("line " + line + " of ")
        .hasMessageContaining(problem)
        .hasMessageNotContaining("hush");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          hush ; production | not a comment
          hush\u00a0        | invisible
          \u200bhush        | invisible
          \u201chush\u201d  | typographic quotes
          \u00abhush\u00bb  | typographic quotes
          """)
  void aPasswordThatLooksLikeAMistakeIsUsedAndReported(String password, String report)
      throws IOException {
    Files.writeString(directory.resolve("secret"), password);
    Path file = directory.resolve("prod.conf");
    for (String line : List.of("cache-password = " + password, "cache-password-file = secret")) {
      List<String> doubts = new ArrayList<>();
      assertThat(CredentialsFile.read(Files.writeString(file, "\n" + line), doubts::add))
          .containsEntry(Service.CACHE, Credentials.NONE.withLogin("", password));
      assertThat(doubts)
          .singleElement()
          .asString()
          .contains("line 2", report)
          .doesNotContain("hush");
    }
    Files.writeString(
        file, "cache-password = \"" + password + "\"\nkv-user = a;b\nkv-password = c");
    CredentialsFile.read(file, doubt -> fail(doubt));
  }
}
