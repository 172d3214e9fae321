package dev.trimaran.base.resp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.StreamCorruptedException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RespStreamTest {

  private static final String ARRAY = "*4\r\n-ERR no\r\n$-1\r\n:-7\r\n$5\r\nab\r\nc\r\n";

  private static RespStream stream(String text) {
    return new RespStream(new ByteArrayInputStream(text.getBytes(UTF_8)));
  }

  @Test
  void encodesLengthsInBytes() {
    assertThat(RespStream.encode(List.of("é", 12, new byte[0])))
        .asString(UTF_8)
        .isEqualTo("*3\r\n$2\r\né\r\n$2\r\n12\r\n$0\r\n\r\n");
  }

  @Test
  void continuesAfterANestedErrorAndAnAbbreviatedString() throws IOException {
    List<Reply> replies = stream(ARRAY + "+OK\r\n").read(2, 2);
    assertThat(replies.getFirst().elements())
        .usingRecursiveFieldByFieldElementComparator()
        .containsExactly(
            new Reply.Failure("ERR no"),
            new Reply.Bulk(new byte[0], 0),
            new Reply.Int(-7),
            new Reply.Bulk("ab".getBytes(UTF_8), 5));
    assertThat(replies.getLast().text()).isEqualTo("OK");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%1\r\n+a\r\n,b\r\n",
        "~2\r\n=1\r\na\r\n(b\r\n",
        ">2\r\n#a\r\n!1\r\nb\r\n",
        "|1\r\n+name\r\n_\r\n*2\r\n+a\r\n+b\r\n",
        "*2\r\n+a\r\n>1\r\n+push\r\n+b\r\n"
      })
  void findsTheEndOfEachResp3Type(String text) throws IOException {
    List<Reply> replies = stream(text + "+OK\r\n").read(2, 9);
    assertThat(replies.getFirst().elements()).map(Reply::text).containsExactly("a", "b");
    assertThat(replies.getLast().text()).isEqualTo("OK");
  }

  @Test
  void rejectsNestingThatCouldOverflowTheStack() {
    assertThatThrownBy(() -> stream("*1\r\n".repeat(100_000)).read(1, 2))
        .isInstanceOf(StreamCorruptedException.class);
  }

  @Test
  void distinguishesTruncatedFromMalformedReplies() {
    for (int length = 0; length < ARRAY.length(); length++) {
      RespStream truncated = stream(ARRAY.substring(0, length));
      assertThatThrownBy(() -> truncated.read(1, 2)).isInstanceOf(EOFException.class);
    }
    for (String text : List.of("\r\n", "HTTP/1.1 400\r\n", "$x\r\n")) {
      assertThatThrownBy(() -> stream(text).read(1, 2))
          .isInstanceOf(StreamCorruptedException.class);
    }
  }
}
