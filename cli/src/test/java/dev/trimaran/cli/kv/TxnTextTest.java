package dev.trimaran.cli.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.raft.client.etcd.Compare;
import dev.trimaran.raft.client.etcd.RequestOp;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TxnTextTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\'',
      value = {
        "mod(\"k\") > \"3\"      | MOD     | GREATER",
        "m(\"k\")<\"3\"          | MOD     | LESS",
        "create(\"k\") = \"3\"   | CREATE  | EQUAL",
        "version(k) != 3         | VERSION | NOT_EQUAL",
        "lease(\"k\") = \"3\"    | LEASE   | EQUAL",
        "val(\"k\") = \"3\"      | VALUE   | EQUAL"
      })
  void parsesTheTargetAndOperatorOfAComparison(String line, String target, String result) {
    Compare compare = TxnText.compare(line);
    assertThat(compare.getKey().toStringUtf8()).isEqualTo("k");
    assertThat(compare.getTarget().name()).isEqualTo(target);
    assertThat(compare.getResult().name()).isEqualTo(result);
  }

  @Test
  void anErrorNamesANoBreakSpace() {
    for (String line : List.of("put k\u00A0v", "put\u00A0k v")) {
      assertThatThrownBy(() -> TxnText.operation(line)).hasMessageContaining("no-break space");
    }
  }

  @Test
  void quotedWordsMayBeLong() {
    String text = "x y".repeat(300_000);
    Compare compare = TxnText.compare("value(k) = \"" + text + "\"");
    assertThat(compare.getValue().toStringUtf8()).isEqualTo(text);
  }

  @Test
  void quotedStringsKeepSpacesAndEscapedQuotes() {
    Compare compare = TxnText.compare("value(\"a (b)\") = \"say \\\"x\\\"\"");
    assertThat(compare.getKey().toStringUtf8()).isEqualTo("a (b)");
    assertThat(compare.getValue().toStringUtf8()).isEqualTo("say \"x\"");
  }

  /** Each row has an input and the value that etcdctl 3.5 stores for that input. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "{\"a\":1} | {\"a\":1}",
        "\"{\\\"a\\\": 1}\" | {\"a\": 1}",
        "'{\"a\": 1}' | {\"a\": 1}",
        "it's | it's",
        "C:\\dir\\n | C:\\dir\\n",
        "\"a\\tb\\x41\\u00e9\\303\\251\" | a\tbA\u00e9\u00e9",
        "\"\" | ~~",
        "@memo | @memo",
        "@@ada | @@ada",
        "a=b==c | a=b==c",
        "\u201Chi\u201D | \u201Chi\u201D",
        "-5 | -5",
        "-- -5 | -5",
        "# | #",
      })
  void aValueIsStoredAsEtcdctlStoresIt(String typed, String stored) {
    RequestOp put = TxnText.operation("put k " + typed);
    assertThat(put.getRequestPut().getValue().toStringUtf8()).isEqualTo(stored);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "value(\"k\") = \"red\"",
        "value(\"k\") == \"red\"",
        "value(\"k\")==\"red\"",
        "  value( \"k\" )  =  \"red\"  ",
        "value('k') = 'red'",
        "value(`k`) = `red`",
        "value(k) = red",
        "val(\"\\x6b\") = \"r\\u0065d\"",
      })
  void parsesEquivalentFormsOfAComparison(String line) {
    Compare compare = TxnText.compare(line);
    assertThat(compare.getKey().toStringUtf8()).isEqualTo("k");
    assertThat(compare.getResult().name()).isEqualTo("EQUAL");
    assertThat(compare.getValue().toStringUtf8()).isEqualTo("red");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "value(\"k\") >= \"red\"",
        "value(\"k\") === \"red\"",
        "value(\"k\") =! \"red\"",
        "value(\"k\") = \"red",
        "value(\"k\") = red\" \"",
        "value(\"k\") = red green",
        "value(\"k\") = \"red\" && mod(\"k\") = \"1\"",
        "value(\u201Ck\u201D) = \"red\"",
        "value(\"k\") = \u201Cred\u201D",
        "value(\"k\") = \u00ABred\u00BB",
        "value(\"k\") = \"C:\\dir\"",
        "value(\"k\") = \"\\xff\"",
        "value(\"k\")",
        "value(\"k\") =",
      })
  void rejectsAnAmbiguousComparison(String line) {
    assertThatThrownBy(() -> TxnText.compare(line)).isInstanceOf(TrimaranException.class);
  }

  @Test
  void parsesPutGetAndDeleteOperations() {
    RequestOp put = TxnText.operation("put 'a key' \"a value\" --prev-kv");
    assertThat(put.getRequestPut().getKey().toStringUtf8()).isEqualTo("a key");
    assertThat(put.getRequestPut().getValue().toStringUtf8()).isEqualTo("a value");
    assertThat(put.getRequestPut().getPrevKv()).isTrue();
    RequestOp get = TxnText.operation("get a --prefix --order descend");
    assertThat(get.getRequestRange().getRangeEnd().toStringUtf8()).isEqualTo("b");
    assertThat(get.getRequestRange().getSortOrder().name()).isEqualTo("DESCEND");
    RequestOp del = TxnText.operation("del a --from-key");
    assertThat(del.getRequestDeleteRange().getRangeEnd()).isEqualTo(bytes(0));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "jump", "put k", "get", "del k --limit 1", "put 'k v", "put k \"a\"b"})
  void rejectsMalformedOperations(String line) {
    assertThatThrownBy(() -> TxnText.operation(line)).isInstanceOf(TrimaranException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "mod(k)", "age(\"k\") = \"1\"", "mod(\"k\") = \"x\"", "mod(\"k\") ~ 1"})
  void rejectsMalformedComparisons(String line) {
    assertThatThrownBy(() -> TxnText.compare(line)).isInstanceOf(TrimaranException.class);
  }

  @Test
  void computesTheRangeEndOfAPrefix() {
    assertThat(KeyRange.afterPrefix(bytes(1, 2))).isEqualTo(bytes(1, 3));
    assertThat(KeyRange.afterPrefix(bytes(1, 0xff))).isEqualTo(bytes(2));
    assertThat(KeyRange.afterPrefix(bytes(0xff, 0xff))).isEqualTo(bytes(0));
  }

  private static ByteString bytes(int... values) {
    byte[] bytes = new byte[values.length];
    for (int i = 0; i < values.length; i++) {
      bytes[i] = (byte) values[i];
    }
    return ByteString.copyFrom(bytes);
  }
}
