package dev.trimaran.events.toolkit.released;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.trimaran.testsupport.ImmutableInvoice;
import dev.trimaran.testsupport.ParameterNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/**
 * Values that release 0.8.0 stored although it read some of them back differently, and values that
 * depend on the application's mapper or compiler. Stored data depends on these classes, so they
 * must not change.
 */
final class UnusualSamples {

  static final Map<String, Object> ALL = create();

  private UnusualSamples() {}

  /** No accessor or constructor parameter has the name of the private field. */
  static final class Voucher {
    public String code = "";
    private int cents;

    int worth() {
      return cents;
    }
  }

  /** Has no property at all. */
  static final class Pin {
    private int digits;

    boolean matches(int guess) {
      return guess == digits;
    }
  }

  record Ranking(SortedSet<String> names, SortedMap<Integer, String> scores) {}

  static final class Seat {
    public String guest = "";
  }

  record Seating(Seat window, List<Seat> all, List<String> booked, List<String> paid) {}

  static final class Wallet {
    public int balance;
    @JsonIgnore public boolean isClosed;
    transient int reads;
  }

  /** Its getter does not return the field's value. */
  static final class Label {
    private String text = "";

    public String getText() {
      return text.toUpperCase(Locale.ROOT);
    }
  }

  abstract static class Tax {
    public abstract int getPercent();
  }

  static final class SalesTax extends Tax {
    @Override
    public int getPercent() {
      return 19;
    }
  }

  /** Its JSON has the final field, but does not say which subclass the field holds. */
  static final class Quote {
    public String item = "";
    private final Tax tax = new SalesTax();

    public Tax getTax() {
      return tax;
    }
  }

  record Basket(List<Integer> prices) {
    public int getTotal() {
      return prices.stream().mapToInt(Integer::intValue).sum();
    }
  }

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  static final class Remark {
    public String author = "";
    public String text = "";
  }

  record Untyped(Object content) {}

  /** Only the application's mapper can read this interface. */
  interface Unit {
    String symbol();
  }

  record Metric(String symbol) implements Unit {}

  record Weighed(int amount, Unit unit) {}

  /** Both mappers can store this record, but the application's mapper reverses its text. */
  record Password(String text) {}

  record Registered(String userName, Password password) {}

  /** Returns the application's mapper, which also renames every property. */
  static JsonMapper customize(JsonMapper defaults) {
    var module = new SimpleModule("application");
    addText(module, Unit.class, Unit::symbol, Metric::new);
    addText(module, Password.class, it -> reverse(it.text()), it -> new Password(reverse(it)));
    return defaults
        .rebuild()
        .propertyNamingStrategy(PropertyNamingStrategies.UPPER_SNAKE_CASE)
        .addModule(module)
        .build();
  }

  private static <T> void addText(
      SimpleModule module, Class<T> type, Function<T, String> write, Function<String, T> read) {
    module.addSerializer(
        type,
        new ValueSerializer<T>() {
          @Override
          public void serialize(T value, JsonGenerator json, SerializationContext context) {
            json.writeString(write.apply(value));
          }
        });
    module.addDeserializer(
        type,
        new ValueDeserializer<T>() {
          @Override
          public T deserialize(JsonParser json, DeserializationContext context) {
            return read.apply(context.readValue(json, String.class));
          }
        });
  }

  private static String reverse(String text) {
    return new StringBuilder(text).reverse().toString();
  }

  private static <T> T changed(T value, Consumer<T> change) {
    change.accept(value);
    return value;
  }

  private static Map<String, Object> create() {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put(
        "privateField",
        changed(
            new Voucher(),
            it -> {
              it.code = "v";
              it.cents = 500;
            }));
    all.put("onlyPrivateField", changed(new Pin(), it -> it.digits = 1234));
    all.put("comparator", ranking());
    Seat seat = changed(new Seat(), it -> it.guest = "ada");
    List<String> guests = new ArrayList<>(List.of("ada"));
    all.put("sharedParts", new Seating(seat, List.of(seat), guests, guests));
    all.put(
        "ignoredField",
        changed(
            new Wallet(),
            it -> {
              it.balance = 171;
              it.isClosed = true;
              it.reads = 2;
            }));
    all.put("convertingGetter", changed(new Label(), it -> it.text = "tea"));
    all.put("abstractFinalField", changed(new Quote(), it -> it.item = "tea"));
    all.put("recordWithGetter", new Basket(List.of(2, 3)));
    all.put("omittedProperty", changed(new Remark(), it -> it.author = "ada"));
    all.put("setAsObject", new Untyped(Set.of("tea")));
    all.put("withParameterNames", new ImmutableInvoice("R1", 171, List.of("tea")));
    all.put(
        "withoutParameterNames",
        ParameterNames.newInstanceWithout(ImmutableInvoice.class, "R1", 171, List.of("tea")));
    all.put("needsMapper", new Weighed(3, new Metric("kg")));
    all.put("convertedByMapper", new Registered("ada", new Password("secret")));
    return all;
  }

  private static Ranking ranking() {
    SortedSet<String> names = new TreeSet<>(Comparator.reverseOrder());
    names.addAll(List.of("ada", "bo", "cy"));
    SortedMap<Integer, String> scores = new TreeMap<>(Comparator.reverseOrder());
    scores.putAll(Map.of(9, "ada", 10, "bo"));
    return new Ranking(names, scores);
  }
}
