package dev.trimaran.raft.typed.encoding;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.net.URL;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ValueCodecTest {

  sealed interface Tree {}

  record Leaf(String name, int size) implements Tree {}

  record Branch(Map<Leaf, Tree> children, Set<String> tags, Optional<Instant> time)
      implements Tree {}

  enum Color implements Tree {
    RED {}
  }

  record Simple(
      char letter, double ratio, BigDecimal price, long count, Boolean flag, String text) {}

  private final ValueCodec<Tree> trees = new ValueCodec<>(Tree.class, "the tree");

  private static byte[] stored(String json) {
    return ("\1" + json.replace('\'', '"')).getBytes(UTF_8);
  }

  @Test
  void keepsVersion1OfTheFormat() {
    var tree =
        new Branch(
            Map.of(new Leaf("a", 1), Color.RED),
            new TreeSet<>(Set.of("y", "x")),
            Optional.of(Instant.EPOCH));
    byte[] bytes =
        stored(
            "{'Branch':{'children':[[{'name':'a','size':1},{'Color':'RED'}]],"
                + "'tags':{'sorted':['x','y']},'time':['1970-01-01T00:00:00Z']}}");
    assertThat(trees.inVersion1().encode(tree)).isEqualTo(bytes);
    assertThat(trees.decode(bytes)).isEqualTo(tree);
    assertThat(((Branch) trees.decode(bytes)).tags()).isInstanceOf(TreeSet.class);
  }

  record Forms(
      List<Integer> first, List<Integer> second, float ratio, byte[] data, OptionalInt limit) {}

  @Test
  void keepsVersion3OfTheFormat() {
    List<Integer> shared = new ArrayList<>(List.of(7));
    var forms = new Forms(shared, shared, 0.1f, new byte[] {1}, OptionalInt.empty());
    assertThat(new ValueCodec<Forms>(Forms.class, "the value").encode(forms))
        .asString(UTF_8)
        .isEqualTo(
            ("\3{'first':{'@':1,'=':[7]},'second':{'@':1},'ratio':0.10000000149011612,"
                    + "'data':{'base64':'AQ=='},'?limit':[]}")
                .replace('\'', '"'));
  }

  record Lenient(boolean flag, char letter, float ratio, Set<Integer> set, Optional<Integer> one) {}

  @Test
  void version1KeepsItsLenientRules() {
    byte[] old = stored("{'flag':'ACTIVE','letter':'ab','ratio':16777217,'set':[1,1],'one':[1,2]}");
    assertThat(new ValueCodec<Lenient>(Lenient.class, "the value").decode(old))
        .isEqualTo(new Lenient(false, 'a', 16777216, Set.of(1), Optional.of(1)));
  }

  @Test
  void theComparableSizeDependsNeitherOnSharingNorOnUnusedComponents() {
    record Old(List<String> first, List<String> second) {}
    record New(List<String> first, List<String> second, long added) {}
    List<String> immutable = List.of("x".repeat(100));
    List<String> shared = new ArrayList<>(immutable);
    byte[] plain = new ValueCodec<Old>(Old.class, "old").encode(new Old(immutable, immutable));
    byte[] other = new ValueCodec<New>(New.class, "new").encode(new New(shared, shared, 0));
    assertThat(ComparableSize.of(other)).isEqualTo(ComparableSize.of(plain)).isBetween(200L, 250L);
  }

  @Test
  void keepsSimpleValuesExactly() {
    var codec = new ValueCodec<Simple>(Simple.class, "the value");
    for (double ratio : new double[] {-0.0, Double.NaN, Double.MIN_VALUE}) {
      var value =
          new Simple(
              '\ud800',
              ratio,
              new BigDecimal("1.50"),
              Long.MIN_VALUE,
              false,
              "\udc00\0\"é😀\ud800x");
      assertThat(codec.decode(codec.encode(value))).isEqualTo(value);
    }
  }

  @Test
  void anUnusedComponentIsCompatibleInBothDirections() {
    byte[] old = stored("{'Leaf':{'name':'a'}}");
    assertThat(trees.inVersion1().encode(new Leaf("a", 0))).isEqualTo(old);
    assertThat(trees.decode(old)).isEqualTo(new Leaf("a", 0));
  }

  static final class Chain {
    int added = 7;
    @Nullable Chain next;
  }

  @Test
  void aNewFieldKeepsItsInitialValue() {
    assertThat(
            new ValueCodec<Chain>(Chain.class, "the chain").decode(stored("{'next':null}")).added)
        .isEqualTo(7);
  }

  @Test
  void rejectsDataThatItDoesNotFullyUnderstand() {
    for (String json :
        List.of(
            "{'java.lang.String':'a'}",
            "{'Leaf':{'weight':1}}",
            "{'Color':'BLUE'}",
            "{'Leaf':{'name':[]}}",
            "{'Leaf':{'size':3000000000}}",
            "{'Leaf':{")) {
      assertThatThrownBy(() -> trees.decode(stored(json)))
          .as(json)
          .isInstanceOf(IllegalArgumentException.class);
    }
    assertThatThrownBy(() -> trees.decode(new byte[] {2, '1'})).hasMessageContaining("version 1");
  }

  @Test
  void rejectsTypesAndValuesThatItCouldNotReadBack() {
    record Untyped(List<Object> content) {}
    record Named(Class<?> content) {}
    record Open(Runnable content) {}
    record Link(URL content) {}
    for (Class<?> type : List.of(Link.class, Untyped.class, Named.class, Open.class)) {
      assertThatThrownBy(() -> new ValueCodec<>(type, "the value"))
          .hasMessageContaining(".content has the type");
    }
    var reversed = new Branch(Map.of(), new TreeSet<>(Comparator.reverseOrder()), Optional.empty());
    assertThatThrownBy(() -> trees.encode(reversed)).hasMessageContaining("comparator");
    var cycle = new Chain();
    cycle.next = cycle;
    assertThatThrownBy(() -> new ValueCodec<Chain>(Chain.class, "the chain").encode(cycle))
        .hasMessageContainingAll("Chain.next", "200 levels");
  }
}
