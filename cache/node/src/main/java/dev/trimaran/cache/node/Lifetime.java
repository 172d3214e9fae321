package dev.trimaran.cache.node;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The expiry settings for a value that a cache loader has produced.
 *
 * @param ttl the time until the value expires, if any
 * @param softTtl the time until the value becomes stale, if any. Reads still return a stale value,
 *     but the first such read starts a reload
 */
record Lifetime(Optional<Duration> ttl, Optional<Duration> softTtl) {

  /** Validates the durations, so that an invalid one is rejected before the loader runs. */
  Lifetime {
    ttl.ifPresent(TtlArgument::check);
    softTtl.ifPresent(TtlArgument::check);
  }

  static Lifetime of(Duration softTtl, Duration ttl) {
    return new Lifetime(Optional.of(ttl), Optional.of(softTtl));
  }

  /** Returns these settings as options for {@code SETLEASE}. */
  List<byte[]> options() {
    List<byte[]> arguments = new ArrayList<>();
    ttl.ifPresent(time -> arguments.addAll(List.of("PX".getBytes(US_ASCII), TtlArgument.ms(time))));
    softTtl.ifPresent(
        time -> arguments.addAll(List.of("SOFT".getBytes(US_ASCII), TtlArgument.ms(time))));
    return arguments;
  }
}
