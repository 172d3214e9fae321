package dev.trimaran.client.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.api.Codec;
import java.lang.reflect.Type;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses the values in the resource {@code kotlin/Samples.kt}. */
@Tag("slow")
class KotlinValuesTest {
  private static Object sample(String name) {
    return requireNonNull(MapSamples.KOTLIN.get(name));
  }

  private static Codec<Object> codec(String name) throws Exception {
    return Codec.of((Type) sample(name).getClass());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"active", "id", "orders", "names", "bean", "route", "count", "person", "urgent"})
  void storesValuesThatNeedTheModule(String name) throws Exception {
    assertThat(codec(name).decode(codec(name).encode(sample(name)))).isEqualTo(sample(name));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          plan     | {"name":"a","tags":[],"limit":100}
          inactive | {"name":"a","limit":100,"active":false}
          zeros    | {"xPos":0,"URL":"u","level$main":0}
          sparse   | {"name":"a"}
          job      | {"state":{"@type":"Idle"},"urgent":false}
          """)
  void valuesKeepTheBytesOfRelease050(String name, String json) throws Exception {
    assertThat(codec(name).encode(sample(name))).asString(UTF_8).isEqualTo(json);
    assertThat(codec(name).decode(json.getBytes(UTF_8))).isEqualTo(sample(name));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          active | {"name":"a","limit":100,"active":true}
          id     | {"value":"a"}
          order  | {"id-pXyxKzQ":"a","parent-5Rob6FQ":null,"parts":[]}
          bean   | {"id-pXyxKzQ":"a","limit":100,"on":false,"xPos":2}
          route  | {"ends":{"first":"a","second":"b"}}
          """)
  void keysKeepTheBytesOfRelease050(String name, String json) throws Exception {
    assertThat(Codecs.forNewKey(codec(name), sample(name))).asString(UTF_8).isEqualTo(json);
    assertThat(codec(name).decode(json.getBytes(UTF_8))).isEqualTo(sample(name));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          plan     | {"name":"a"}
          plan     | {"name":"a","tags":[]}
          inactive | {"name":"a","active":false}
          bean     | {"id":"a","on":false,"xPos":2}
          """)
  void newPropertiesGetTheirDefaults(String name, String json) throws Exception {
    assertThat(codec(name).decode(json.getBytes(UTF_8))).isEqualTo(sample(name));
  }

  @ParameterizedTest
  @CsvSource({"token,Token.secret", "loose,Loose.content"})
  void rejectsValuesThatWouldChange(String name, String path) {
    assertThatThrownBy(() -> codec(name).encode(sample(name))).hasMessageContaining(path);
  }

  @Test
  void readsAKeyWithoutComputingItsLazyProperty() throws Exception {
    Object read = codec("person").decode(Codecs.forNewKey(codec("person"), sample("person")));

    assertThat(read)
        .isEqualTo(sample("person"))
        .extracting("upper$delegate")
        .matches(lazy -> !((kotlin.Lazy<?>) lazy).isInitialized());
  }

  @Test
  void anUpdateThatChangesTheFormatKeepsOnlyUnknownProperties() throws Exception {
    byte[] inactive = "{\"name\":\"a\",\"limit\":100,\"active\":false,\"age\":3}".getBytes(UTF_8);

    byte[] active = Codecs.forUpdate(codec("active"), inactive, sample("active"));

    assertThat(active)
        .asString(UTF_8)
        .isEqualTo("{\"name\":\"a\",\"isActive\":true,\"limit\":100,\"age\":3}");
    assertThat(Codecs.forUpdate(codec("active"), active, sample("inactive"))).isEqualTo(inactive);
  }
}
