package dev.trimaran.base.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovers the arguments that a JVM in the C locale decodes incorrectly. */
class CommandLineTextTest {

  @TempDir Path directory;

  private String[] decoded(Charset typed, String... words) throws IOException {
    byte[] line = ("java\0-cp\0x\0Main\0" + String.join("\0", words) + "\0").getBytes(typed);
    Files.write(directory.resolve("cmdline"), line);
    return Stream.of(words)
        .map(word -> new String(word.getBytes(typed), US_ASCII))
        .toArray(String[]::new);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"José", "Ünal İı", "سلام ٣", "日本", "😀", "a", "", "„x“", "\uFFFD", "a\nb"})
  void recoversUtf8ArgumentsFromTheRawCommandLine(String word) throws IOException {
    String[] decoded = decoded(UTF_8, "put", word, "é", "");
    assertThat(CommandLineText.arguments(decoded, directory.resolve("cmdline")))
        .containsExactly("put", word, "é", "");
  }

  @Test
  void splitsAWindowsCommandLineWithoutExpandingIt() {
    String line =
        "put  東京 a* \"\" \"a b\"c \"{\\\"n\\\":1}\" C:\\a\\ \"C:\\b\\\\\" \"x\"\"y\" \"open ";
    assertThat(CommandLineText.splitAsOnWindows(line))
        .containsExactly(
            "put", "東京", "a*", "", "a bc", "{\"n\":1}", "C:\\a\\", "C:\\b\\", "x\"y", "open ");
  }

  @Test
  void rejectsAnArgumentThatIsNotUtf8() throws IOException {
    String[] decoded = decoded(ISO_8859_1, "put", "é");
    assertThatThrownBy(() -> CommandLineText.arguments(decoded, directory.resolve("cmdline")))
        .hasMessageContainingAll("argument 2", "LC_ALL=C.UTF-8");
  }

  @Test
  void rejectsAnUndecodableArgumentIfTheRawBytesAreUnavailable() throws IOException {
    Path none = directory.resolve("none");
    assertThat(CommandLineText.arguments(new String[] {"é"}, none)).containsExactly("é");
    String[] decoded = decoded(UTF_8, "é");
    assertThatThrownBy(() -> CommandLineText.arguments(decoded, none))
        .hasMessageContaining("argument 1");
  }

  @Test
  void rejectsAnUndecodableEnvironmentVariable() {
    Map<String, String> environment = Map.of("OTHER", "\uFFFD", "TRIMARAN_NAME", "zo\uFFFD");
    CommandLineText.requireDecodable(environment, "ETCD_");
    assertThatThrownBy(() -> CommandLineText.requireDecodable(environment, "TRIMARAN_"))
        .hasMessageContaining("TRIMARAN_NAME");
  }
}
