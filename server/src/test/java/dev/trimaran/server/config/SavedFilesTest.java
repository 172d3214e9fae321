package dev.trimaran.server.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Reads configuration and secret files in the encodings that editors, Windows and OpenSSL write.
 */
class SavedFilesTest {

  private static final String KEY =
      "00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff";

  @TempDir Path directory;

  /** The ways to encode text in a file. */
  enum Form {
    UNIX,
    WINDOWS,
    NOTEPAD,
    UTF_16,
    CR_AND_TRAILING_SPACES,
    BLANK_LINES;

    byte[] save(String text) {
      return switch (this) {
        case UNIX -> text.getBytes(UTF_8);
        case WINDOWS -> text.replace("\n", "\r\n").getBytes(UTF_8);
        case NOTEPAD -> ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(UTF_8);
        case UTF_16 -> ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(UTF_16LE);
        case CR_AND_TRAILING_SPACES -> text.replace("\n", " \t\r").getBytes(UTF_8);
        case BLANK_LINES -> ("\n \n" + text + "\n\n  \n").getBytes(UTF_8);
      };
    }
  }

  private static ServerConfig read(String... words) {
    return ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, List.of(words), Map.of()));
  }

  private String write(String name, byte[] content) throws IOException {
    return Files.write(directory.resolve(name), content).toString();
  }

  @ParameterizedTest
  @EnumSource
  void everyFileEncodingGivesTheSameSettings(Form form) throws IOException {
    String toml =
        write("a.toml", form.save("[member]\nname = \"zoë\"\n[raft]\nsnapshot-count = 7"));
    assertThat(read("--config", toml).member().name()).isEqualTo("zoë");
    assertThat(read("--config", toml).raft().snapshotCount()).isEqualTo(7);
    String json = write("A.JSON", form.save("{\n  \"member\": {\n    \"name\": \"zoë\"\n  }\n}\n"));
    assertThat(read("--config", json).member().name()).isEqualTo("zoë");
    String password = write("password", form.save("  gehëim 42 \n"));
    assertThat(read("--cache-password-file", password).cache().config().password())
        .contains("gehëim 42");
    ServerConfig config =
        read("--auth-root-password-file=" + password, "--events-admin-password-file=" + password);
    assertThat(config.security().auth().rootPassword())
        .isEqualTo(config.events().adminPassword())
        .contains(new ServerConfig.Secret("gehëim 42"));
    for (String key : List.of(KEY, KEY.toUpperCase(java.util.Locale.ROOT), "# now\n " + KEY)) {
      String keys = write("keys", form.save(key + "\n"));
      assertThat(read("--events-master-key-file", keys).events().masterKeys().orElseThrow())
          .hasToString(
              read("--events-master-key-file", write("plain", KEY.getBytes(UTF_8)))
                  .events()
                  .masterKeys()
                  .orElseThrow()
                  .toString());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[client]~listen = 127.0.0.1:2379 | a.toml | line 2",
        "[client]~~~listen = “x” | a.toml | line 4",
        "[member]~name = 'a'~name = 'b' | a.toml | line 3",
        "[member]~Name = 'a' | a.toml | did you mean member.name",
        "[client]~listen = [{a = 1}] | a.toml | client.listen",
        "{~\"member\": {~\"name\": \"a\",~}} | a.json | line 4",
        "{\"member\": {\"name\": \"a\", \"name\": \"b\"}} | a.json | Duplicate",
        "[1, 2] | a.json | maps setting names to values",
        "{} {} | a.json | line 1",
        "[member]~name = 'zoë' | latin.toml | line 2",
      })
  void reportsTheFileAndLocationOfAnError(String text, String name, String place)
      throws IOException {
    var charset = name.startsWith("latin") ? ISO_8859_1 : UTF_8;
    String file = write(name, text.replace('~', '\n').getBytes(charset));
    assertThatThrownBy(() -> read("--config", file))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll(file, place);
  }

  @ParameterizedTest
  @CsvSource({
    "--cache-password-file, ' ', the file is blank",
    "--events-master-key-file, abc, line 1 is not a key of 64 hexadecimal digits",
    "--events-master-key-file, # none, there is no key"
  })
  void aFileWithoutTheSecretIsRefused(String flag, String text, String why) throws IOException {
    String file = write("secret", text.getBytes(UTF_8));
    assertThatThrownBy(() -> read(flag, file)).hasMessageContainingAll(file, why);
    assertThatThrownBy(() -> read(flag, file + "x"))
        .hasMessageContaining("there is no file " + file + "x");
  }

  @Test
  void anEmptyShardCountDoesNotSelectAStandaloneCache() throws IOException {
    String toml = write("a.toml", "[cache]\nshards = \"\"".getBytes(UTF_8));
    assertThatThrownBy(() -> read("--config", toml)).hasMessageContaining("give 1 or 256");
  }
}
