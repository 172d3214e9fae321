package dev.trimaran.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A value comes back equal in everything that a program can observe, or it is not stored. */
@SuppressWarnings({"NullAway", "unused"})
class WritingTest {

  /** Writes enough correct values for a type to be trusted, and then the incorrect one. */
  private static void assertRejected(Place place, Object valid, Object invalid, String... parts) {
    for (int i = 0; i < 50; i++) {
      place.write(valid);
    }
    assertThatThrownBy(() -> place.write(invalid))
        .isInstanceOf(ValueException.class)
        .hasMessageContainingAll(parts);
  }

  record Card(int number) {}

  static final class Payment {
    public String method;

    @JsonTypeInfo(
        use = JsonTypeInfo.Id.NAME,
        include = JsonTypeInfo.As.EXTERNAL_PROPERTY,
        property = "method")
    @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
    public Object details;
  }

  @ParameterizedTest
  @EnumSource
  void keepsAFieldThatNamesTheSubtypeOfAnother(Place place) {
    String json = "{'details':{'number':7},'method':'card'}";
    Payment payment = place.read(Payment.class, json);
    assertThat(payment.method).isEqualTo("card");
    assertThat(place.copy(payment).details).isEqualTo(new Card(7));
  }

  static final class Money {
    private long cents;

    static Money of(long cents) {
      var money = new Money();
      money.cents = cents;
      return money;
    }
  }

  static final class Signed {
    private final long cents;

    public Signed(long cents) {
      this.cents = cents;
    }

    public long getCents() {
      return cents;
    }

    public Signed getNegated() {
      return new Signed(-cents);
    }
  }

  static final class Rounded {
    private long cents = 1234;

    public long getCents() {
      return cents / 100 * 100;
    }
  }

  record Cart(List<String> items, Currency currency) {
    public String getFirst() {
      return items.getFirst();
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  static final class Sparse {
    public String note = "none";
  }

  @ParameterizedTest
  @EnumSource
  void storesTheFieldsIfThePropertiesDoNotSuffice(Place place) {
    assertThat(place.copy(Money.of(4200)).cents).isEqualTo(4200);
    assertThat(place.write(new Signed(5))).isEqualTo("{'cents':5}");
    assertThat(place.copy(new Rounded()).cents).isEqualTo(1234);
    var cart = new Cart(List.of(), Currency.getInstance("EUR"));
    assertThat(place.copy(cart)).isEqualTo(cart);
    var sparse = new Sparse();
    sparse.note = null;
    assertThat(place.copy(sparse).note).isNull();
  }

  @ParameterizedTest
  @EnumSource
  void aRenamedPrivateFieldIsNoticed(Place place) {
    assertThatThrownBy(() -> place.read(Money.class, "{'amount':5}"))
        .hasMessageContaining("lacks cents");
  }

  static final class Name {
    public String text = "ada";
    private int hash;
    private final Object lock = new Object();

    @Override
    public boolean equals(Object other) {
      return other instanceof Name name && name.text.equals(text);
    }

    @Override
    public int hashCode() {
      if (hash == 0) {
        hash = text.hashCode();
      }
      return hash;
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT", "ENTRY"})
  void aCachedResultAndALockAreNeitherStoredNorMissed(Place place) {
    var name = new Name();
    assertThat(name.hashCode()).isNotZero();
    assertThat(place.write(name)).isEqualTo("{'text':'ada'}");
    assertThat(place.read(Name.class, "{'text':'ada','added':1}")).isEqualTo(name);
  }

  static final class Account {
    private boolean closed;

    @JsonIgnore
    public boolean isClosed() {
      return closed;
    }
  }

  record Session(String user, @JsonIgnore String token) {}

  @Test
  void onlyAStateKeepsAFieldThatItsClassExcludes() {
    var account = new Account();
    account.closed = true;
    assertThat(Place.STATE.copy(account).closed).isTrue();
    assertThat(Place.STATE.copy(new Session("a", "b")).token()).isEqualTo("b");
    assertThat(Place.EVENT.write(account)).isEqualTo("{}");
    assertThat(Place.ENTRY.write(new Session("a", "b"))).isEqualTo("{'user':'a'}");
  }

  record Names(Set<String> set, Map<String, Integer> map) {}

  record Declared(SortedSet<String> sorted, HashSet<String> hashed) {}

  record Restored(SortedSet<String> sorted) {
    Restored {
      var copy = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
      copy.addAll(sorted);
      sorted = copy;
    }
  }

  @ParameterizedTest
  @EnumSource
  void keepsTheOrderOfASetAndRejectsALostComparator(Place place) {
    var ordered = new LinkedHashSet<>(List.of("mia", "zoe", "tom", "ada"));
    var valid = new Names(ordered, new TreeMap<>(Map.of("b", 1, "a", 2)));
    assertThat(place.copy(valid).set()).containsExactlyElementsOf(ordered);
    var ignoringCase = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    assertRejected(place, valid, new Names(ignoringCase, null), "Names.set", "comparator");
    assertRejected(
        place, valid, new Names(Collections.unmodifiableSet(ignoringCase), null), "Names.set");
    assertRejected(
        place, valid, new Names(null, new TreeMap<>(Comparator.reverseOrder())), "Names.map");
    var plain = new Declared(new TreeSet<>(ordered), new HashSet<>(ordered));
    assertRejected(place, plain, new Declared(ignoringCase, null), "Declared.sorted");
    assertRejected(place, plain, new Declared(null, ordered), "Declared.hashed", "as a Set");
    assertThat(place.copy(new Restored(new TreeSet<>(ordered))).sorted().contains("ADA")).isTrue();
  }

  static final class Registry {
    public Set<String> names = new TreeSet<>(List.of("b"));
  }

  @Test
  void aMutableStateMustStaySorted() {
    assertThatThrownBy(() -> Place.STATE.write(new Registry()))
        .hasMessageContainingAll("Registry.names", "SortedSet");
  }

  record Moved(List<String> before, List<String> after) {}

  static final class Address {
    public String city = "Oslo";
  }

  record Order(Address billing, Address shipping, List<Signed> fees) {}

  @ParameterizedTest
  @EnumSource
  void rejectsASharedPartOnlyIfItIsMutable(Place place) {
    List<String> fixed = List.of("a");
    List<String> mutable = new ArrayList<>(fixed);
    assertRejected(place, new Moved(fixed, fixed), new Moved(mutable, mutable), "Moved.after");
    var address = new Address();
    var fee = new Signed(1);
    assertRejected(
        place,
        new Order(address, new Address(), List.of(fee, fee)),
        new Order(address, address, List.of()),
        "Order.shipping",
        "occurs twice");
  }

  static final class Node {
    public Node next;
  }

  record Prices(Map<Address, Integer> byAddress) {}

  @ParameterizedTest
  @EnumSource
  void anErrorNamesItsCause(Place place) {
    var node = new Node();
    node.next = new Node();
    node.next.next = node;
    assertRejected(place, new Node(), node, "Node.next.next", "cycle");
    assertThatThrownBy(() -> place.write(new Prices(Map.of(new Address(), 1))))
        .hasMessageContainingAll("Address", "the key of a Map must be");
  }
}
