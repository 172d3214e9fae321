package dev.trimaran.learn.simulator;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.random.SeededRandomness;
import java.util.function.IntSupplier;

/**
 * A source of random numbers for one simulated node or link. The numbers depend only on the seed,
 * the ID of that node or link, and the current simulated time. They do not depend on numbers drawn
 * at earlier times.
 */
final class TimeKeyedRandomness implements Randomness {

  private final long key;
  private final IntSupplier now;
  private int time = -1;
  private int drawn;

  TimeKeyedRandomness(long seed, int owner, IntSupplier now) {
    this.key = SeededRandomness.mix(SeededRandomness.mix(seed) + owner);
    this.now = now;
  }

  @Override
  public long nextLong() {
    if (time != now.getAsInt()) {
      time = now.getAsInt();
      drawn = 0;
    }
    return SeededRandomness.mix(key + ((long) time << 32) + drawn++);
  }

  @Override
  public int nextInt(int bound) {
    Checks.argument(bound > 0, "bound must be positive");
    return (int) Long.remainderUnsigned(nextLong(), bound);
  }
}
