package dev.trimaran.base.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the same two lines in every common encoding and with every line ending. */
class TextInputTest {

  private static final List<String> LINES = List.of("name = \"José\"", "", "price = 3 € 😀");

  @TempDir Path directory;

  @Test
  void allSupportedEncodingsAndLineEndingsGiveTheSameLines() throws IOException {
    String unix = String.join("\n", LINES);
    Map<String, byte[]> saved = new TreeMap<>();
    for (String end : List.of("\n", "\r\n", "\r")) {
      String text = unix.replace("\n", end);
      saved.put("as it is" + end, text.getBytes(UTF_8));
      saved.put("with an end" + end, (text + end).getBytes(UTF_8));
      saved.put("with blank lines after it" + end, (text + end + "  " + end + end).getBytes(UTF_8));
      saved.put("by Notepad" + end, ("\uFEFF" + text + end).getBytes(UTF_8));
      saved.put("by Notepad as Unicode" + end, ("\uFEFF" + text + end).getBytes(UTF_16LE));
      saved.put("as big-endian Unicode" + end, ("\uFEFF" + text + end).getBytes(UTF_16BE));
    }
    for (Map.Entry<String, byte[]> each : saved.entrySet()) {
      Path file = Files.write(directory.resolve("text"), each.getValue());
      assertThat(TextInput.lines(file)).as(each.getKey()).isEqualTo(LINES);
      assertThat(TextInput.read(file)).as(each.getKey()).isEqualTo(unix);
    }
  }

  @Test
  void stripsByteOrderMarksFromConcatenatedFiles() throws IOException {
    assertThat(lines("\uFEFFa\r\n\uFEFFb\r\n".getBytes(UTF_8))).containsExactly("a", "b");
  }

  @Test
  void preservesWhitespaceAndBlankLinesBeforeTheLastLine() throws IOException {
    assertThat(lines("\n a \n\t\n b".getBytes(UTF_8))).containsExactly("", " a ", "\t", " b");
    assertThat(lines(new byte[0])).isEmpty();
  }

  @Test
  void reportsInvalidEncodingWithTheLineNumberAndAdvice() {
    refused("a\nprix = 3 é".getBytes(ISO_8859_1), "line 2 of X is not UTF-8", "save it as UTF-8");
    refused("a\nb\n€".getBytes(Charset.forName("windows-1252")), "line 3 of X is not UTF-8");
    refused("text".getBytes(UTF_16LE), "line 1 of X", "UTF-16 without a byte order mark");
    refused("a\r\n\r\né".getBytes(ISO_8859_1), "line 3 of X");
    refused("ÿa".getBytes(ISO_8859_1), "line 1 of X");
    refused(new byte[] {(byte) 0xFF, (byte) 0xFE, 'a'}, "line 1 of X");
    refused(new byte[] {(byte) 0xFF, (byte) 0xFE, 0, (byte) 0xDC, 'a', 0}, "line 1 of X");
  }

  @Test
  void preservesAReplacementCharacterThatTheTextContains() throws IOException {
    assertThat(lines("a\uFFFD".getBytes(UTF_8))).containsExactly("a\uFFFD");
  }

  @Test
  void reportsAMissingFileOrADirectory() {
    assertThatThrownBy(() -> TextInput.read(directory.resolve("none")))
        .isInstanceOf(FileNotFoundException.class)
        .hasMessage("there is no file " + directory.resolve("none"));
    assertThatThrownBy(() -> TextInput.read(directory)).hasMessageContaining("is a directory");
  }

  @Test
  @Tag("slow")
  void rejectsInputLargerThan64Mib() {
    var endless =
        new InputStream() {
          @Override
          public int read() {
            return 'a';
          }
        };
    assertThatThrownBy(() -> TextInput.lines(endless, "X"))
        .hasMessage("X is larger than 64 MiB; is it the right file?");
  }

  private static List<String> lines(byte[] bytes) throws IOException {
    return TextInput.lines(new ByteArrayInputStream(bytes), "X");
  }

  private static void refused(byte[] bytes, String... words) {
    assertThatThrownBy(() -> lines(bytes))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll(words);
  }
}
