package dev.trimaran.client.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CodecTest {
  record Invoice(String customer, long cents) {}

  record Named(Class<?> type) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.CLASS)
  interface Shape {}

  record Square(int side) implements Shape {}

  record Unreadable(Runnable task) {}

  record Task(int id) implements Runnable {
    @Override
    public void run() {}
  }

  private static <T> void assertStored(Class<T> type, T value, String text) {
    assertThat(Codec.of(type).encode(value)).asString(UTF_8).isEqualTo(text);
    assertThat(Codec.of(type).decode(text.getBytes(UTF_8))).isEqualTo(value);
  }

  private static void assertRejected(Class<?> type, String text, String reason) {
    assertThatThrownBy(() -> Codec.of(type).decode(text.getBytes(UTF_8)))
        .isInstanceOf(Rejected.class)
        .hasMessageContaining(reason);
  }

  @Test
  void storesScalarsAsPlainText() {
    assertStored(String.class, "é😀", "é😀");
    assertStored(long.class, -1L, "-1");
    assertStored(BigDecimal.class, new BigDecimal("1.10"), "1.10");
    assertStored(TimeUnit.class, TimeUnit.DAYS, "DAYS");
    assertStored(UUID.class, new UUID(0, 1), "00000000-0000-0000-0000-000000000001");
  }

  @Test
  void readsJsonWithMoreOrFewerFields() {
    Codec<Invoice> codec = Codec.of(Invoice.class);
    assertThat(codec.decode("{\"customer\":\"Ada\"}".getBytes(UTF_8)))
        .isEqualTo(new Invoice("Ada", 0));
    assertThat(codec.decode("{\"customer\":\"Ada\",\"cents\":2,\"tax\":1}".getBytes(UTF_8)))
        .isEqualTo(new Invoice("Ada", 2));
  }

  @Test
  void doesNotLoadClassesNamedInTheData() {
    assertRejected(Named.class, "{\"type\":\"java.lang.String\"}", "class names");
    assertRejected(Shape.class, "{\"@class\":\"" + Square.class.getName() + "\"}", "class names");
  }

  @Test
  void rejectsValuesThatCannotSurviveARoundTrip() {
    assertRejected(Invoice.class, "null", "it is null");
    assertThatThrownBy(() -> Codec.of(String.class).encode(Character.toString(0xD800)))
        .hasMessageContaining("surrogate");
    assertThatThrownBy(() -> Codec.of(String.class).decode(new byte[] {-1}))
        .hasMessageContaining("UTF-8");
    assertThatThrownBy(() -> Codec.of(Unreadable.class).encode(new Unreadable(new Task(1))))
        .hasMessageContaining("cannot encode");
  }

  static final class Cart {
    private final List<String> items = new ArrayList<>();

    public List<String> getItems() {
      return items;
    }
  }

  @Test
  void readsFinalCollectionsBack() {
    var cart = new Cart();
    cart.getItems().add("tea");
    Codec<Cart> codec = Codec.of(Cart.class);
    assertThat(codec.decode(codec.encode(cart)).getItems()).containsExactly("tea");
  }
}
