package dev.trimaran.base.reflect;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ComparisonTest {
  static final class Node {
    final int id;
    final Set<Node> neighbors = new HashSet<>();
    transient int visits;

    Node(int id) {
      this.id = id;
    }
  }

  private static Node star(int... ids) {
    var center = new Node(0);
    for (int id : ids) {
      var leaf = new Node(id);
      leaf.neighbors.add(center);
      center.neighbors.add(leaf);
    }
    center.visits = ids[0];
    return center;
  }

  private static @Nullable Difference compare(Object written, Object read) {
    return Comparison.between(written, read, Comparison.Rules.DEFAULT);
  }

  @Test
  void comparesCyclicGraphsWithoutEquals() {
    assertThat(compare(star(1, 2, 3, 4, 5), star(5, 4, 3, 2, 1))).isNull();
    assertThat(compare(star(1, 1, 2), star(1, 2, 2)))
        .asString()
        .matches("Node.neighbors\\[.].id .*");
  }

  @Test
  void orderMattersOnlyInOrderedCollections() {
    var reversed = new LinkedHashSet<>(List.of(2, 1));
    assertThat(compare(new HashSet<>(reversed), reversed)).isNull();
    assertThat(compare(new TreeSet<>(reversed), reversed)).isNotNull();
    assertThat(compare(List.of(2, 1), reversed)).isNotNull();
  }

  @Test
  void doesNotPrintValues() {
    assertThat(compare(Map.of("password", "secret"), Map.of("password", "other")))
        .hasToString("value[password] would be read back with another value");
  }
}
