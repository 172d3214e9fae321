package dev.trimaran.cache.node;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The expiry settings for a loaded value.
 *
 * @param ttl the time until the value expires, if any
 * @param fresh the soft TTL, if any. Once it has elapsed, reads still return the value, but one
 *     read starts a reload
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

  /** Returns these settings as options for {@code SETLEASE}. */
  List<byte[]> options() {
    List<byte[]> words = new ArrayList<>();
    ttl.ifPresent(time -> words.addAll(List.of("PX".getBytes(US_ASCII), TtlArgument.ms(time))));
    fresh.ifPresent(time -> words.addAll(List.of("SOFT".getBytes(US_ASCII), TtlArgument.ms(time))));
    return words;
  }
}
