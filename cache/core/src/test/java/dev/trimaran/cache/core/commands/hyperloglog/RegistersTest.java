package dev.trimaran.cache.core.commands.hyperloglog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.Seeds;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("seeded")
class RegistersTest {

  @Test
  void bulkOperationsMatchSingleRegisterOperations() {
    Seeds.forEach(
        1,
        seed -> {
          Random random = new Random(seed);
          for (int[] range :
              new int[][] {{0, 1}, {0, 2}, {1, 2}, {0, 32}, {28, 32}, {30, 36}, {0, 64}}) {
            compare(random, range[0], range[1]);
          }
        });
  }

  private static void compare(Random random, int minValue, int endValue) {
    byte[] source = new byte[Sketch.DENSE_BYTES];
    byte[] target = new byte[Sketch.DENSE_BYTES];
    random.nextBytes(source);
    random.nextBytes(target);
    byte[] expected = target.clone();
    int[] histogram = new int[Estimate.REGISTER_VALUES];
    for (int i = 0; i < Registers.COUNT; i++) {
      int one = random.nextInt(minValue, endValue);
      int other = random.nextInt(minValue, endValue);
      Registers.set(source, Sketch.HEADER_BYTES, i, one);
      Registers.set(target, Sketch.HEADER_BYTES, i, other);
      Registers.set(expected, Sketch.HEADER_BYTES, i, Math.max(one, other));
      histogram[Math.max(one, other)]++;
    }
    Registers.merge(source, Sketch.HEADER_BYTES, target, Sketch.HEADER_BYTES);
    assertThat(target).isEqualTo(expected);
    assertThat(Estimate.ofDense(target, Sketch.HEADER_BYTES)).isEqualTo(Estimate.of(histogram));
  }
}
