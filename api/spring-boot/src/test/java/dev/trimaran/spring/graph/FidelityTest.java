package dev.trimaran.spring.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.testsupport.Seeds;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Date;
import java.util.HashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;

/** The comparison that the writer omits is the oracle. */
class FidelityTest {
  private final GraphCodec distributed = new GraphCodec(new StaticListableBeanFactory());
  private final List<GraphCodec> codecs = List.of(distributed, distributed.local());

  record Pair(long number, Object content) {}

  static final class Node {
    final List<Object> parts = new ArrayList<>();
  }

  record Swapped(int left, int right) {
    Swapped(int left, int right) {
      this.left = right;
      this.right = left;
    }
  }

  record Reordered(int left, int right) {
    Reordered(int left, int right) {
      this.right = left;
      this.left = right;
    }
  }

  record Negated(int number) {
    Negated {
      number = -number;
    }
  }

  record Escaped(String text) {
    Escaped {
      text = text.replace("&", "&amp;");
    }
  }

  @Test
  void omitsTheComparisonOnlyIfTheCopyIsEqual() {
    Seeds.forEach(
        1,
        seed -> {
          var random = new Random(seed);
          for (GraphCodec codec : codecs) {
            int omitted = 0;
            for (int i = 0; i < 300; i++) {
              Object value = generate(random, 3);
              GraphCodec.Encoded encoded = codec.write(value);
              assertThat(GraphCodec.difference(value, codec.decode(encoded.bytes()))).isNull();
              omitted += encoded.copy() == null ? 1 : 0;
            }
            assertThat(omitted).isGreaterThan(100);
          }
        });
  }

  private static Object generate(Random random, int depth) {
    if (depth == 0) {
      return scalar(random);
    }
    List<Object> parts =
        Stream.generate(() -> generate(random, depth - 1)).limit(random.nextInt(1, 4)).toList();
    return switch (random.nextInt(10)) {
      case 0 -> new Pair(random.nextLong(), parts.getFirst());
      case 1 -> Optional.of(parts.getFirst());
      case 2 -> List.of(parts.getFirst(), parts.getFirst());
      case 3 -> Arrays.asList(null, parts.toArray());
      case 4 -> Collections.unmodifiableList(new LinkedList<>(parts));
      case 5 -> Map.of("a", parts.getFirst(), "b", parts.getLast());
      case 6 -> new TreeMap<>(Map.of(random.nextInt(), parts));
      case 7 -> Collections.singleton(scalar(random));
      case 8 -> scalar(random);
      default -> {
        var node = new Node();
        node.parts.addAll(parts);
        node.parts.add(node);
        yield node;
      }
    };
  }

  private static Object scalar(Random random) {
    Instant time =
        Instant.ofEpochSecond(random.nextLong() >> random.nextInt(10, 64), random.nextInt());
    List<Object> all =
        List.of(
            time,
            time.atOffset(ZoneOffset.ofTotalSeconds(random.nextInt(-64_800, 64_800))),
            time.atZone(ZoneId.of("UTC")),
            Duration.ofNanos(random.nextLong()),
            new Date(random.nextLong()),
            BigDecimal.valueOf(random.nextLong() >> random.nextInt(8), random.nextInt()),
            new BigDecimal(new BigInteger(64, random), 2),
            LocalDate.ofEpochDay(random.nextInt()),
            new UUID(random.nextLong(), random.nextLong()),
            Double.longBitsToDouble(random.nextLong()),
            String.valueOf((char) random.nextInt()).repeat(random.nextInt(64)),
            new byte[] {(byte) random.nextInt()},
            new long[] {random.nextLong()},
            DayOfWeek.MONDAY,
            Optional.empty(),
            Collections.emptyMap());
    return all.get(random.nextInt(all.size()));
  }

  @Test
  void comparesOnlyTheFirstCopyOfAnOrdinaryClass() {
    for (GraphCodec codec : codecs) {
      assertThat(codec.write(new Pair(1, new Node())).copy()).isNotNull();
      assertThat(codec.write(new Pair(2, new Node())).copy()).isNull();
    }
  }

  @Test
  void comparesEveryCopyOfARecordWithItsOwnConstructor() {
    assertRejectsOnlyTheSecond(new Swapped(1, 1), new Swapped(1, 2));
    assertRejectsOnlyTheSecond(new Reordered(1, 1), new Reordered(1, 2));
    assertRejectsOnlyTheSecond(new Negated(0), new Negated(1));
    assertRejectsOnlyTheSecond(new Escaped("a"), new Escaped("&"));
  }

  @Test
  void comparesEveryCopyOfASetWithMutableKeys() {
    var changed = new Date(2);
    var merged = new HashSet<>(List.of(new Date(1), changed));
    changed.setTime(1);
    assertRejectsOnlyTheSecond(new HashSet<>(List.of(new Date(1))), merged);
  }

  @Test
  void rejectsANumberThatTheReaderWouldReject() {
    assertRejectsOnlyTheSecond(BigInteger.TEN, BigInteger.TEN.pow(30_000));
  }

  @Test
  void declinesOnlyAGraphThatMayBeSerializable() {
    var node = new Node();
    node.parts.add(new BitSet());
    GraphCodec local = distributed.local();
    assertThat(local.writeOrDecline(node.parts)).isNull();
    assertThat(local.writeOrDecline(List.of(node))).isNotNull();
  }

  private void assertRejectsOnlyTheSecond(Object first, Object second) {
    for (GraphCodec codec : codecs) {
      assertThat(codec.decode(codec.encode(first))).isEqualTo(first);
      assertThatThrownBy(() -> codec.encode(second)).isInstanceOf(UncacheableException.class);
    }
  }
}
