package dev.trimaran.cli.stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.client.failure.TrimaranException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventDataTest {

  private static final String TWO = "{\"order\":1,\"by\":\"Zoë\"}\n{\"order\":2}\n";

  private static InputStream in(byte[] bytes) {
    return new ByteArrayInputStream(bytes);
  }

  private static List<String> events(byte[] saved) throws IOException {
    return EventData.eachLine(in(saved), false).stream().map(ByteString::toStringUtf8).toList();
  }

  @Test
  void readsTheSameEventsRegardlessOfEncodingAndLineEndings() throws IOException {
    String windows = TWO.replace("\n", "\r\n");
    List<byte[]> forms =
        List.of(
            TWO.getBytes(UTF_8),
            TWO.strip().getBytes(UTF_8),
            windows.getBytes(UTF_8),
            ("\uFEFF" + windows + "\r\n").getBytes(UTF_8),
            ("\uFEFF" + windows).getBytes(UTF_16LE),
            TWO.replace("\n", "\n\n").getBytes(UTF_8),
            ("\n  \n" + TWO + "\t\n").getBytes(UTF_8));
    for (byte[] form : forms) {
      assertThat(events(form)).containsExactly(TWO.strip().split("\n"));
    }
  }

  @Test
  void anArrayOverSeveralLinesIsRejectedInPlainWords() {
    assertThatThrownBy(() -> events("[\n{},\n{}\n]\n".getBytes(UTF_8)))
        .hasMessageStartingWith("line 1 is not valid JSON: ")
        .hasMessageNotContainingAny("Source", "Feature");
  }

  @Test
  void reportsTheLineNumberOfInvalidInput() {
    assertThatThrownBy(() -> events("{}\n\n{total: 12}\n".getBytes(UTF_8)))
        .isInstanceOf(TrimaranException.class)
        .hasMessageStartingWith("line 3 is not valid JSON: ");
    assertThatThrownBy(() -> events("{}\n\"é\"\n".getBytes(ISO_8859_1)))
        .hasMessageContaining("line 2 of standard input is not UTF-8");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{total: 12}",
        "{'total': 12}",
        "{\"total\": 12",
        "{\"total\": 12,}",
        "{} {}",
        "",
        " ",
        "total",
        "{\"total\": 012}",
        "{“total”: 12}",
        "[1, 2",
        "NaN",
        "{\"a\": 1}}"
      })
  void rejectsInvalidJsonUnlessTheDataIsBinary(String text) {
    assertThatThrownBy(() -> EventData.fromArgument(text, false))
        .isInstanceOf(TrimaranException.class)
        .hasMessageStartingWith("DATA is not valid JSON: ");
    assertThat(EventData.fromArgument(text, true).toStringUtf8()).isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", " {\"total\": 12} ", "[1, 2]", "\"é\"", "12", "null", "1e3"})
  void preservesJsonTextVerbatim(String text) throws IOException {
    assertThat(EventData.fromArgument(text, false).toStringUtf8()).isEqualTo(text);
    assertThat(EventData.readAll(in((text + "\r\n").getBytes(UTF_8)), false).toStringUtf8())
        .isEqualTo(text);
  }

  @Test
  void preservesBinaryData() throws IOException {
    byte[] bytes = {(byte) 0xFF, 0, '\r', '\n', '\n'};
    assertThat(EventData.readAll(in(bytes), true).toByteArray()).isEqualTo(bytes);
  }
}
