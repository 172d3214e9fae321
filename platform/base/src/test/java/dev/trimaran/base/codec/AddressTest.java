package dev.trimaran.base.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressTest {

  @ParameterizedTest
  @CsvSource({
    "db_1:2379, db_1, 2379",
    "127.0.0.1:0, 127.0.0.1, 0",
    "[::1]:65535, ::1, 65535",
    "[fe80::1%eth0]:80, fe80::1%eth0, 80",
    ":80, '', 80"
  })
  void parsesAndPrintsTheSameText(String text, String host, int port) {
    assertThat(Address.parse(text)).isEqualTo(new Address(host, port)).hasToString(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "2379", "db", "db:", "db:x", "db:-1", "db:65536", "[::1]"})
  void rejectsATextWithoutAValidPort(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Address.parse(text))
        .withMessageContaining("'" + text + "' must be host:port");
  }

  @Test
  void doesNotDoubleBrackets() {
    assertThat(Address.format("[::1]", 80)).isEqualTo("[::1]:80");
  }
}
