package dev.trimaran.client.codec;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.trimaran.testsupport.ImmutableInvoice;
import dev.trimaran.testsupport.ParameterNames;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Keys and values of plain and Kotlin classes, by name. {@link ReleasedValuesTest} depends on these
 * classes, so they must not change.
 */
final class MapSamples {

  /** Jackson's Kotlin module cannot use two classes of one name, so all tests share these. */
  static final Map<?, ?> KOTLIN = kotlin();

  static final Map<String, Object> ALL = create();

  private MapSamples() {}

  /** Has two methods that look like getters. */
  record Basket(String owner, List<Integer> prices) {
    public int getTotal() {
      return prices.stream().mapToInt(Integer::intValue).sum();
    }

    public boolean isEmpty() {
      return prices.isEmpty();
    }
  }

  /** Its getter has the name of a component, but returns another value. */
  record Customer(String name) {
    public String getName() {
      return name.strip();
    }
  }

  record Ranking(SortedSet<String> names) {}

  record Zones(Set<String> names) {}

  static final class Seat {
    public String guest = "";
  }

  record Seating(Seat window, List<Seat> all, List<String> booked, List<String> paid) {}

  static final class Wallet {
    public int balance;
    @JsonIgnore public boolean isClosed;
    transient int reads;
  }

  /** Its private field has no accessor, and still has its initial value. */
  static final class Voucher {
    public String code = "";
    private int cents = 500;

    void halve() {
      cents /= 2;
    }
  }

  private static Map<String, Object> create() {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("recordWithGetter", new Basket("ada", List.of(2, 3)));
    all.put("getterOfComponent", new Customer("ada"));
    SortedSet<String> names = new TreeSet<>(Comparator.reverseOrder());
    names.addAll(List.of("ada", "bo", "cy"));
    all.put("comparator", new Ranking(names));
    SortedSet<String> caseless = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    caseless.addAll(List.of("ada", "bo"));
    all.put("comparatorWithNaturalOrder", new Ranking(caseless));
    all.put("orderedSet", new Zones(new LinkedHashSet<>(List.of("z", "y", "a"))));
    var seat = new Seat();
    seat.guest = "ada";
    List<String> guests = new ArrayList<>(List.of("ada"));
    all.put("sharedParts", new Seating(seat, List.of(seat), guests, guests));
    var wallet = new Wallet();
    wallet.balance = 171;
    wallet.isClosed = true;
    wallet.reads = 2;
    all.put("ignoredField", wallet);
    var voucher = new Voucher();
    voucher.code = "v";
    all.put("privateField", voucher);
    all.put("withParameterNames", new ImmutableInvoice("R1", 171, List.of("tea")));
    all.put(
        "withoutParameterNames",
        ParameterNames.newInstanceWithout(ImmutableInvoice.class, "R1", 171, List.of("tea")));
    KOTLIN.forEach((name, value) -> all.put("kotlin_" + name, value));
    all.remove("kotlin_token"); // Its JSON is random.
    return all;
  }

  private static Map<?, ?> kotlin() {
    var loader =
        new URLClassLoader(
            new URL[] {MapSamples.class.getResource("/kotlin/samples.jar")},
            MapSamples.class.getClassLoader());
    try {
      return (Map<?, ?>) loader.loadClass("samples.SamplesKt").getField("all").get(null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
