package dev.trimaran.spring.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.DayOfWeek.MONDAY;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.spring.graph.UncacheableException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SimpleTimeZone;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.cache.interceptor.SimpleKey;

/** Two keys have the same text exactly if they are equal, unless they are not cached. */
class KeyEqualityTest {
  private static final List<UnaryOperator<Object>> NESTINGS =
      List.of(
          key -> key,
          key -> new SimpleKey(key, 1),
          List::of,
          Set::of,
          key -> Map.of(1, key),
          key -> new Viewed(View.WHOLE, key));

  /** The part of a value that a key compares. */
  enum View {
    WHOLE,
    UPPER_CASE,
    TRIMMED,
    DIGITS,
    REMAINDER,
    SECONDS,
    UNORDERED,
    ORDERED,
    NAME;

    Object of(Object value) {
      return switch (this) {
        case WHOLE -> value;
        case UPPER_CASE -> ((String) value).toUpperCase(Locale.ROOT);
        case TRIMMED -> ((String) value).trim();
        case DIGITS -> ((String) value).replaceAll("\\D", "");
        case REMAINDER -> (Integer) value % 360;
        case SECONDS -> ((Instant) value).getEpochSecond();
        case UNORDERED -> new HashSet<>((List<?>) value);
        case ORDERED -> new ArrayList<>((Set<?>) value);
        case NAME -> List.of(value, ((User) value).name);
      };
    }

    List<Viewed> keys(Object... values) {
      return Stream.of(values).map(value -> new Viewed(this, value)).toList();
    }
  }

  static class Viewed {
    final View view;
    final Object value;

    Viewed(View view, Object value) {
      this.view = view;
      this.value = value;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Viewed that
          && view == that.view
          && view.of(value).equals(view.of(that.value));
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  static final class Lazy {
    @Nullable String digits;
    final String text;

    Lazy(String text) {
      this.text = text;
    }

    String digits() {
      if (digits == null) {
        digits = text.replaceAll("\\D", "");
      }
      return digits;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Lazy that && digits().equals(that.digits());
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  record User(int id, String name) {
    @Override
    public final boolean equals(Object other) {
      return other instanceof User that && id == that.id;
    }

    @Override
    public final int hashCode() {
      return id;
    }
  }

  record Validated(String code, Object note) {
    Validated {
      requireNonNull(note);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Validated that && code.equals(that.code);
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  record Caseless(String text) {
    Caseless {
      requireNonNull(text);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Caseless that && text.equalsIgnoreCase(that.text);
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  record Ratio(int top, int bottom) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Ratio that && top * that.bottom == bottom * that.top;
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  record Hashed(Object part, int code) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Hashed that && code == that.code && part.equals(that.part);
    }

    @Override
    public int hashCode() {
      return code;
    }
  }

  static final class TenantKey extends SimpleKey {
    private static final long serialVersionUID = 1;
    final String tenant;

    TenantKey(String tenant) {
      super(1, 2);
      this.tenant = tenant;
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof TenantKey that && tenant.equals(that.tenant) && super.equals(other);
    }
  }

  private final KeyCodec local = new KeyCodec();

  @Test
  void followsTheEqualsOfARecord() {
    assertCached(List.of(new User(1, "Ann"), new User(1, "Anne"), new User(2, "Ann")));
    assertCached(
        Stream.of("a", "A", "οδος", "οδοσ", "İß", "iß", "iss").map(Caseless::new).toList());
  }

  @Test
  void keepsTheFormatOfARecordWithItsOwnEquals() {
    assertThat(ClusterKeys.of(new Caseless("a")))
        .isEqualTo("@" + Caseless.class.getName() + "(1 String1:a");
  }

  @Test
  void usesALazyFieldAsTheNormalForm() {
    assertCached(List.of(new Lazy("1-2"), new Lazy("12"), new Lazy("13")));
  }

  @Test
  void ignoresCaseAndPaddingWhereEqualsDoes() {
    assertCached(View.WHOLE.keys("a", "A", " a", "", Instant.MAX, Integer.MAX_VALUE));
    assertCached(View.UPPER_CASE.keys("Maß", "mass", "mas"));
    assertCached(View.TRIMMED.keys("a", " a\n", "A"));
    assertCached(Stream.of("x://U@a/%c3", "X://U@A/%C3", "x://u@a/%c3").map(URI::create).toList());
  }

  @Test
  void followsTheEqualsOfASubclass() {
    assertCached(List.of(new Viewed(View.WHOLE, 1), new Viewed(View.WHOLE, 1) {}));
    assertCached(List.of(new TenantKey("a"), new TenantKey("a"), new TenantKey("b")));
  }

  @Test
  void rejectsAKeyIfAnEqualKeyWouldHaveAnotherEntry() {
    assertOnlyLocal(View.DIGITS.keys("12", "1-2"));
    assertOnlyLocal(View.REMAINDER.keys(10, 370));
    assertOnlyLocal(View.SECONDS.keys(Instant.EPOCH, Instant.ofEpochMilli(1)));
    assertOnlyLocal(View.UNORDERED.keys(List.of(1), List.of(1, 1), List.of(2, 1)));
    assertOnlyLocal(List.of(new Ratio(1, 2), new Ratio(2, 4)));
    assertOnlyLocal(List.of(new Validated("a", "note"), new Validated("a", String.class)));
  }

  @Test
  void rejectsAKeyIfAnUnequalKeyWouldHaveItsEntry() {
    assertOnlyLocal(View.NAME.keys(new User(1, "Ann"), new User(1, "Anne")));
    assertOnlyLocal(View.ORDERED.keys(new LinkedHashSet<>(List.of(1, 2))));
    assertOnlyLocal(List.of(new SimpleTimeZone(1, "own"), new SimpleTimeZone(2, "own")));
  }

  @Test
  void rejectsAComparedHashCodeOnlyIfItDiffersBetweenJvms() {
    assertOnlyLocal(List.of(new Hashed(MONDAY, Objects.hash(MONDAY))));
    assertCached(List.of(new Hashed("a", Objects.hash("a")), new Hashed(MONDAY, 7)));
  }

  @Test
  void rejectsAKeyThatIsTooLarge() {
    Object doubled = "x".repeat(1000);
    for (int i = 0; i < 50; i++) {
      doubled = List.of(doubled, doubled);
    }
    for (Object key : List.of("€".repeat(400_000), new byte[2 << 20], doubled)) {
      assertThatThrownBy(() -> ClusterKeys.of(key)).hasMessageContaining("limit");
      assertThatThrownBy(() -> local.encode(key)).hasMessageContaining("limit");
    }
  }

  private void assertCached(List<?> keys) {
    assertFollowsEquals(keys, ClusterKeys::of);
    assertFollowsEquals(keys, key -> new String(local.encode(key), UTF_8));
  }

  private void assertOnlyLocal(List<?> keys) {
    for (UnaryOperator<Object> nesting : NESTINGS) {
      assertThat(keys)
          .allSatisfy(key ->
              assertThatThrownBy(() -> ClusterKeys.of(nesting.apply(key)))
                  .isInstanceOf(UncacheableException.class)
                  .hasMessageContaining("equals"));
    }
    assertFollowsEquals(keys, key -> new String(local.encode(key), UTF_8));
  }

  private static void assertFollowsEquals(List<?> keys, Function<Object, String> encoder) {
    for (UnaryOperator<Object> nesting : NESTINGS) {
      List<String> texts = keys.stream().map(nesting).map(encoder).toList();
      assertThat(texts.stream().map(texts::indexOf).toList())
          .as("the first equal key for each of %s", texts)
          .isEqualTo(keys.stream().map(keys::indexOf).toList());
    }
  }
}
