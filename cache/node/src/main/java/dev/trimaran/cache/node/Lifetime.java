package dev.trimaran.cache.node;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How long a loaded value is kept.
 *
 * @param ttl time until it expires, if ever
 * @param fresh time until it becomes stale, if ever: reads then return it, and one of them starts a
 *     load
 */
record Lifetime(Optional<Duration> ttl, Optional<Duration> fresh) {

  /** Rejects a bad duration before the loader runs. */
  Lifetime {
    ttl.ifPresent(TtlArgument::check);
    fresh.ifPresent(TtlArgument::check);
  }

  static Lifetime of(Duration fresh, Duration ttl) {
    return new Lifetime(Optional.of(ttl), Optional.of(fresh));
  }

  /** As options of {@code SETLEASE}. */
  List<byte[]> options() {
    List<byte[]> words = new ArrayList<>();
    ttl.ifPresent(time -> words.addAll(List.of("PX".getBytes(US_ASCII), TtlArgument.ms(time))));
    fresh.ifPresent(time -> words.addAll(List.of("SOFT".getBytes(US_ASCII), TtlArgument.ms(time))));
    return words;
  }
}
