package dev.trimaran.base.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IpLiteralsTest {

  @ParameterizedTest
  @CsvSource({
    "255.0.2.1, 255.0.2.1",
    "010.0.0.1, 10.0.0.1",
    "127.257, 127.0.1.1",
    "::1, 0:0:0:0:0:0:0:1",
    "[fd00::4], fd00:0:0:0:0:0:0:4",
    "::ffff:10.0.0.1, 10.0.0.1"
  })
  void parsesAddresses(String text, String address) {
    assertThat(IpLiterals.parse(text).map(InetAddress::getHostAddress)).contains(address);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "localhost",
        "localhost:1",
        "1.2.3.256",
        "256.2.3.4",
        "1.2.3.",
        "1.2.3.4.5",
        "[1.2.3.4]",
        "[::1",
        "1::2::3"
      })
  void rejectsHostNamesAndMalformedAddresses(String text) {
    assertThat(IpLiterals.parse(text)).isEmpty();
  }
}
