package dev.trimaran.cache.core.store.ranked;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.store.packed.View;
import dev.trimaran.testsupport.Seeds;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("seeded")
class AccumulatorTest {

  @Test
  void buildsTheSameSetAsIndividualUpdates() {
    Seeds.forEach(
        1,
        seed -> {
          Random random = new Random(seed);
          for (int round = 0; round < 12; round++) {
            int names = 1 << round;
            RankedMembers expected = new RankedMembers(seed);
            RankedMembers actual = new RankedMembers(seed);
            RankedMembers.Accumulator accumulator = actual.accumulate();
            for (int i = 2; i < 2 * names; i++) {
              View member = new View().ofInteger(random.nextInt(names));
              double score = random.nextInt(4);
              double before = expected.score(member);
              expected.put(member, Double.isNaN(before) ? score : before - score);
              accumulator.merge(member, score, (one, other) -> one - other);
            }
            accumulator.finish(_ -> {});
            assertThat(actual.size()).isEqualTo(expected.size());
            assertThat(actual.treeBytes()).isEqualTo(actual.recountTree());
            expected.forEach((member, score) -> {
              assertThat(actual.score(member)).isEqualTo(score);
              assertThat(actual.rank(member, score)).isZero();
              assertThat(actual.remove(member)).isTrue();
            });
          }
        });
  }
}
