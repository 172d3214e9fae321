package dev.trimaran.client.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A marker expires with its load, but during a rolling deployment, {@code clear} must find the
 * markers of another release. The jars of release 0.8.0 computed these names.
 */
class ReleasedMarkersTest {

  @ParameterizedTest
  @CsvSource({
    "trimaran/caches/prices/, #loading1U_trimaran/caches/prices/tea",
    "trimaran/caches/a/, #loading6^utrimaran/caches/a/tea",
    "trimaran/caches/users/, #loading41d&trimaran/caches/users/tea"
  })
  void aMarkerHasTheNameOfRelease080(String prefix, String marker) {
    var markers = new LoadMarkers(prefix.getBytes(UTF_8));

    assertThat(markers.of(new Key("tea".getBytes(UTF_8))).bytes).asString(UTF_8).isEqualTo(marker);
  }
}
