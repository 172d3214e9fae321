package dev.trimaran.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.codec.Encoding;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.testsupport.Seeds;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.annotation.JsonDeserialize;

/** The oracle is the client's encoding, which reads each value back and compares it. */
@NullUnmarked
class PlainDataTest {
  public static class Row {
    public long id;
  }

  public static class Item extends Row {
    public Set<String> tags = new HashSet<>(Set.of("default"));
    public Map<String, Price> prices;
    public Label label;
    private List<Item> parts = new ArrayList<>();
    private boolean active = true;

    public List<Item> getParts() {
      return parts;
    }

    public boolean isActive() {
      return active;
    }

    public void setActive(boolean active) {
      this.active = active;
    }
  }

  public static class Label {
    private String text;

    public Label() {}

    public Label(String text) {
      this.text = text;
    }

    public String getText() {
      return text;
    }
  }

  record Price(BigDecimal amount, double tax, LocalDate since, DayOfWeek day) {}

  public static class Hidden extends Row {
    int secret;
  }

  public static class Shadowing extends Row {
    public long id;
  }

  public static class Clamping extends Row {
    public void setId(long id) {
      this.id = Math.max(0, id);
    }
  }

  public static class WrongGetter extends Row {
    public long other = 1;

    public long getId() {
      return other;
    }
  }

  public static class Skipping {
    public Skipping next;

    public Skipping getNext() {
      return next.next;
    }
  }

  public static class Swapping {
    public int a = 1;
    public int b;

    public Swapping() {}

    public Swapping(int b, int a) {
      this.a = b;
      this.b = a;
    }
  }

  record Annotated(@JsonDeserialize(as = Item.class) Row row) {}

  record Doubling(int count) {
    Doubling {
      count *= 2;
    }
  }

  record Rows(List<Row> list, Map<String, Row> map) {}

  record Loose(Number number) {}

  @SafeVarargs
  private static <T> T pick(SplittableRandom random, T... values) {
    return values[random.nextInt(values.length)];
  }

  private static Item item(SplittableRandom random) {
    String text = pick(random, null, "", "\0\"é😀", "\ud800x");
    var price =
        new Price(
            pick(random, null, BigDecimal.valueOf(random.nextLong(), random.nextInt(-400, 400))),
            pick(random, -0.0, Double.NaN, random.nextDouble()),
            pick(
                random, null, LocalDate.MIN, LocalDate.MAX, LocalDate.ofEpochDay(random.nextInt())),
            pick(random, null, DayOfWeek.MONDAY));
    var item = new Item();
    item.id = random.nextLong();
    item.active = random.nextBoolean();
    item.label = pick(random, null, new Label(text));
    item.tags =
        pick(random, null, Set.of(), Collections.singleton(text), new TreeSet<>(Set.of("a", "b")));
    item.prices =
        pick(random, null, Map.of("", price, "\0é😀", price), Collections.singletonMap("a", null));
    item.parts = random.nextBoolean() ? Arrays.asList(item(random), null) : null;
    return item;
  }

  @Test
  @Tag("seeded")
  void plainValuesPassTheFullCheck() {
    Encoding encoding = Encoding.of(Item.class);
    Seeds.forEach(
        200,
        seed -> {
          Item item = item(new SplittableRandom(seed));
          assertThat(PlainData.matches(Item.class, item)).isTrue();
          assertThat(encoding.writeWithin(item, Long.MAX_VALUE)).isEqualTo(encoding.encode(item));
        });
  }

  @Test
  void valuesThatFailTheFullCheckAreNotPlain() {
    var hidden = new Hidden();
    hidden.secret = 1;
    Row shadowing = new Shadowing();
    shadowing.id = 1;
    var clamping = new Clamping();
    clamping.id = -1;
    var reversed = new Item();
    reversed.tags = new TreeSet<>(Set.of("a", "b")).reversed();
    for (Object value :
        List.of(
            hidden,
            shadowing,
            clamping,
            new WrongGetter(),
            new Skipping(),
            new Swapping(),
            new Annotated(new Row()),
            new Doubling(1),
            new Rows(List.of(new Row(), new Item()), null),
            new Rows(null, Map.of("a", new Item())),
            new Rows(null, Map.of("\ud800x", new Row())),
            reversed,
            new Loose(1L))) {
      Encoding encoding = Encoding.of(value.getClass());
      assertThatThrownBy(
              () -> encoding.checkValue(value, encoding.writeWithin(value, Long.MAX_VALUE)),
              "%s",
              value)
          .isInstanceOfAny(TrimaranException.class, JacksonException.class);
      assertThat(PlainData.matches(value.getClass(), value)).as("%s", value).isFalse();
    }
  }
}
