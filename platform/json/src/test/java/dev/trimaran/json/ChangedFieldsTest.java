package dev.trimaran.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.trimaran.testsupport.ParameterNames;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonPOJOBuilder;

/** A lacking field gets its default, an unknown one is ignored, and both together are an error. */
@SuppressWarnings({"NullAway", "unused"})
class ChangedFieldsTest {

  record Invoice(String id, long total, Optional<String> note) {}

  record Required(String customer) {
    Required {
      Objects.requireNonNull(customer);
    }
  }

  sealed interface Payment {}

  record Card(long cents) implements Payment {}

  record Refund(long cents) implements Payment {}

  record Nested(List<Map<String, Invoice>> all, Payment payment, Map<Card, Integer> counts) {}

  record Narrowed(Card payment) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Tolerant(long total) {}

  private static void assertRename(Place place, Class<?> type, String json, String... parts) {
    assertThatThrownBy(() -> place.read(type, json))
        .isInstanceOf(ValueException.class)
        .hasMessageContaining("may be a rename")
        .hasMessageContainingAll(parts);
  }

  @ParameterizedTest
  @EnumSource
  void readsAnObjectThatOnlyLacksFieldsOrOnlyHasUnknownOnes(Place place) {
    assertThat(place.read(Invoice.class, "{'id':'a'}"))
        .isEqualTo(new Invoice("a", 0, Optional.empty()));
    assertThat(place.read(Invoice.class, "{'x':{'total':9},'id':'a','total':1,'note':null,'y':[]}"))
        .isEqualTo(new Invoice("a", 1, Optional.empty()));
  }

  @ParameterizedTest
  @EnumSource
  void rejectsAPossibleRenameAtAnyDepth(Place place) {
    String invoice = "{'id':'a','cents':5,'note':null}";
    assertRename(
        place, Invoice.class, invoice, "lacks total", "@JsonIgnoreProperties({\"cents\"})");
    assertRename(place, Invoice.class, "{'id':'a','x':{'total':9},'note':null}", "lacks total");
    assertRename(place, Nested.class, "{'all':[{'k':" + invoice + "}]}", "Nested.all[0]");
    assertRename(place, Nested.class, "{'payment':{'kind':'Card','sum':1}}", "Card lacks cents");
    assertRename(place, Nested.class, "{'payment':{'sum':1,'kind':'Card'}}", "Card lacks cents");
    assertRename(place, Nested.class, "{'counts':{'{\\'sum\\':1}':1}}", "Card lacks cents");
    assertRename(place, Required.class, "{'client':'a'}", "@JsonAlias(\"client\")");
    assertRename(place, Tolerant.class, "{'cents':5}", "lacks total");
  }

  @ParameterizedTest
  @EnumSource
  void aSubtypeIsNotReadAsItsSibling(Place place) {
    assertThat(place.read(Narrowed.class, "{'payment':{'kind':'Card','cents':1}}").payment())
        .isEqualTo(new Card(1));
    assertThatThrownBy(() -> place.read(Narrowed.class, "{'payment':{'kind':'Refund','cents':1}}"))
        .hasMessageContaining("is a Refund, not a Card");
  }

  @JsonIgnoreProperties({"legacy"})
  record Declared(@JsonAlias("cents") long total, String currency) {}

  record Foreign(@JsonIgnoreProperties("cents") List<Tolerant> parts) {}

  @ParameterizedTest
  @EnumSource
  void aDeclarationResolvesTheError(Place place) {
    assertThat(place.read(Declared.class, "{'cents':5,'legacy':1}"))
        .isEqualTo(new Declared(5, null));
    assertThat(place.read(Foreign.class, "{'parts':[{'cents':5}]}").parts())
        .containsExactly(new Tolerant(0));
    assertRename(place, Declared.class, "{'total':5,'old':1}", "({\"legacy\", \"old\"})");
  }

  record Renamed(long totalCents, String currency) {
    public long getCents() {
      return totalCents;
    }

    public boolean isFree() {
      return totalCents == 0;
    }
  }

  @ParameterizedTest
  @EnumSource
  void aGetterExplainsAStoredPropertyUnlessItHidesARename(Place place) {
    assertThat(place.read(Renamed.class, "{'totalCents':5,'cents':5,'free':false}").totalCents())
        .isEqualTo(5);
    assertRename(place, Renamed.class, "{'cents':5,'currency':'EUR'}", "unknown field cents");
  }

  record Flat(String id, @JsonUnwrapped Card card) {}

  static final class Extensible {
    public String id;
    final Map<String, Object> others = new HashMap<>();

    @JsonAnySetter
    void put(String name, Object value) {
      others.put(name, value);
    }
  }

  @ParameterizedTest
  @EnumSource
  void unwrappedAndCollectedPropertiesAreKnown(Place place) {
    assertThat(place.read(Flat.class, "{'cents':5}")).isEqualTo(new Flat(null, new Card(5)));
    assertRename(place, Flat.class, "{'id':'a','sum':5}", "lacks cents");
    assertThat(place.read(Extensible.class, "{'x':1}").others).containsEntry("x", 1);
  }

  @ParameterizedTest
  @EnumSource
  void aLackingFieldGetsItsInitializerWithAndWithoutParameterNames(Place place) {
    Object nameless =
        ParameterNames.newInstanceWithout(Booking.class, "", 0, false, BigDecimal.ONE, List.of());
    for (Class<?> type : List.of(Booking.class, nameless.getClass())) {
      assertThat(place.read(type, "{'ride':'a'}")).hasToString("[a, 1, true, -1.50, [Oslo]]");
      assertThat(place.read(type, "{'ride':'a','seats':0}").toString()).startsWith("[a, 0, true");
    }
  }

  static final class Computed {
    private int seats = usualSeats();

    public Computed(int seats) {
      this.seats = seats;
    }

    private int usualSeats() {
      return 2;
    }
  }

  static final class Built {
    private final int seats;

    public Built(int seats) {
      this.seats = seats;
    }

    private static int $default$seats() {
      return 3;
    }
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  static final class Sparse {
    private String note = "none";

    public Sparse(String note) {
      this.note = note;
    }
  }

  @ParameterizedTest
  @EnumSource
  void aDefaultIsAppliedOrReportedButDoesNotReplaceAnOmittedNull(Place place) {
    assertThat(place.read(Built.class, "{}").seats).isEqualTo(3);
    assertThat(place.read(Sparse.class, "{}").note).isNull();
    assertThatThrownBy(() -> place.read(Computed.class, "{}"))
        .hasMessageContainingAll("lacks seats", "private Computed() {}");
  }

  @JsonDeserialize(builder = Jacksonized.Builder.class)
  @JsonIgnoreProperties("legacy")
  static final class Jacksonized {
    private final long total;

    private Jacksonized(long total) {
      this.total = total;
    }

    public long getTotal() {
      return total;
    }

    @JsonPOJOBuilder(withPrefix = "")
    static final class Builder {
      private long total = 7;

      public Builder total(long value) {
        total = value;
        return this;
      }

      public Jacksonized build() {
        return new Jacksonized(total);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void aClassWithABuilderHasTheSameRules(Place place) {
    assertThat(place.read(Jacksonized.class, "{'legacy':1}").total).isEqualTo(7);
    assertRename(place, Jacksonized.class, "{'cents':1}", "Jacksonized lacks total");
  }

  interface Policy {}

  record Strict(int level) implements Policy {}

  static final class Guarded {
    private final Policy policy = new Strict(1);
    private final List<String> items = new ArrayList<>();
    private final TimeUnit unit;

    Guarded() {
      unit = null;
    }

    public Policy getPolicy() {
      return policy;
    }

    public int getItems() {
      return items.size();
    }

    public TimeUnit getUnit() {
      return unit;
    }
  }

  static final class Labeled {
    private final TimeUnit unit = TimeUnit.DAYS;
    private final UUID id = UUID.randomUUID();
    private int mAmount = 4;

    public String getUnit() {
      return "per day";
    }

    public String getId() {
      return id.toString();
    }

    public int getAmount() {
      return mAmount;
    }

    public void setAmount(int amount) {
      mAmount = amount;
    }
  }

  @ParameterizedTest
  @EnumSource
  void aGetterMayHaveAnotherTypeOrNameThanItsField(Place place) {
    var id = new UUID(1, 2);
    String json = "{'unit':'per day','id':'%s','amount':7,'added':1}".formatted(id);
    Labeled read =
        place.read(
            Labeled.class, place == Place.STATE ? json.replace("added':1", "mAmount':7") : json);
    assertThat(List.of(read.unit, read.id, read.mAmount)).containsExactly(TimeUnit.DAYS, id, 7);
  }

  static final class Unset {
    private final Policy policy = null;

    public Policy getPolicy() {
      return policy;
    }
  }

  @ParameterizedTest
  @EnumSource
  void aFinalFieldOfAnUnreadableTypeComesFromTheConstructorAndExcusesNoOtherField(Place place) {
    String json = "{'policy':{'level':1},'items':0,'unit':'%s'}";
    Guarded read = place.read(Guarded.class, json.formatted("DAYS"));
    assertThat(List.of(read.policy, read.unit)).containsExactly(new Strict(1), TimeUnit.DAYS);
    assertThatThrownBy(() -> place.read(Guarded.class, json.formatted("WEEKS")))
        .isInstanceOf(ValueException.class)
        .hasMessageContaining("Guarded.unit");
    assertThatThrownBy(() -> place.read(Unset.class, "{'policy':{'level':1}}"))
        .hasMessageContaining("Unset.policy is stored");
  }
}
