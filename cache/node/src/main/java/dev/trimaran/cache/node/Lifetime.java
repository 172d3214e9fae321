package dev.trimaran.cache.node;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.model.Arguments;
import java.time.Duration;
import java.util.Optional;

/**
 * The expiry settings for a value that a cache loader has produced.
 *
 * @param ttl the time until the value expires, if any
 * @param softTtl the time until the value becomes stale, if any. Reads still return a stale value,
 *     but the first such read starts a reload. It requires a TTL
 */
record Lifetime(Optional<Duration> ttl, Optional<Duration> softTtl) {

  private static final byte[] SETLEASE = "SETLEASE".getBytes(US_ASCII);
  private static final byte[] PX = "PX".getBytes(US_ASCII);
  private static final byte[] SOFT = "SOFT".getBytes(US_ASCII);

  /** Validates the durations, so that an invalid one is rejected before the loader runs. */
  Lifetime {
    ttl.ifPresent(TtlArgument::check);
    softTtl.ifPresent(TtlArgument::check);
  }

  static Lifetime of(Duration softTtl, Duration ttl) {
    return new Lifetime(Optional.of(ttl), Optional.of(softTtl));
  }

  /** Returns the request that stores a value with these settings. */
  Arguments setLease(byte[] key, byte[] token, byte[] value) {
    if (ttl.isEmpty()) {
      return Arguments.of(SETLEASE, key, token, value);
    }
    byte[] ms = TtlArgument.ms(ttl.get());
    return softTtl.isEmpty()
        ? Arguments.of(SETLEASE, key, token, value, PX, ms)
        : Arguments.of(SETLEASE, key, token, value, PX, ms, SOFT, TtlArgument.ms(softTtl.get()));
  }
}
