package dev.trimaran.io;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.random.SeededRandomness;
import java.security.SecureRandom;

/** A thread-safe generator with an unpredictable seed. It is not cryptographically secure. */
public final class SystemRandomness implements Randomness {

  private final SeededRandomness generator = new SeededRandomness(new SecureRandom().nextLong());

  @Override
  public synchronized long nextLong() {
    return generator.nextLong();
  }

  @Override
  public synchronized int nextInt(int bound) {
    return generator.nextInt(bound);
  }
}
