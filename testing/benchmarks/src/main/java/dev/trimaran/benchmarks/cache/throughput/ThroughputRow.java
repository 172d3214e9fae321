package dev.trimaran.benchmarks.cache.throughput;

import java.util.List;
import java.util.Locale;

/** A redis-benchmark workload. */
public enum ThroughputRow {
  /** Sets a random key. */
  SET(true),
  /** Reads a random key. All keys exist. */
  GET(true),
  /** Increments a random counter. */
  INCR(false),
  /** Pushes to a single list that starts empty. */
  LPUSH(true),
  /** Sets a random field of a single hash. */
  HSET(true),
  /** Sets two fields of a random small hash. */
  HASHES(false),
  /** Adds a random member with a random score to a single sorted set. */
  ZADD(false),
  /** Appends an entry with two fields to a single stream that starts empty. */
  XADD(false),
  /** Sets ten random keys. */
  MSET(true),
  /** Runs the {@link #LIMITER} script on a random key. */
  SCRIPT(false),
  /** Runs the {@link #COUNTER} script on a random key. */
  CJSON(false);

  private static final String COUNTER =
      """
      local stored = redis.call('GET', KEYS[1])
      local user = stored and cjson.decode(stored) or {name = 'a name', roles = {'a', 'b'}, visits = 0}
      user.visits = user.visits + 1
      redis.call('SET', KEYS[1], cjson.encode(user))
      return user.visits
      """;

  /**
   * A token bucket rate limiter. Its arguments are the capacity and the refill rate in tokens per
   * second.
   */
  private static final String LIMITER =
      """
      local capacity, rate = tonumber(ARGV[1]), tonumber(ARGV[2])
      local time = redis.call('TIME')
      local now = time[1] * 1000 + math.floor(time[2] / 1000)
      local bucket = redis.call('HMGET', KEYS[1], 'tokens', 'at')
      local refill = math.floor((now - (tonumber(bucket[2]) or now)) * rate / 1000)
      local tokens = math.min(capacity, (tonumber(bucket[1]) or capacity) + refill)
      if tokens < 1 then
        return {0, 0}
      end
      redis.call('HSET', KEYS[1], 'tokens', tokens - 1, 'at', now)
      redis.call('PEXPIRE', KEYS[1], 60000)
      return {1, tokens - 1}
      """;

  private final boolean usesValueSize;

  ThroughputRow(boolean usesValueSize) {
    this.usesValueSize = usesValueSize;
  }

  /** Returns the script that the workload runs, or an empty string. */
  String script() {
    return this == SCRIPT ? LIMITER : this == CJSON ? COUNTER : "";
  }

  /** Returns the arguments that select this workload in redis-benchmark. */
  List<String> arguments(String scriptDigest) {
    return switch (this) {
      case HASHES -> List.of("hset", "user:__rand_int__", "page", "checkout", "at", "__rand_int__");
      case XADD -> List.of("xadd", "stream", "*", "page", "checkout", "user", "__rand_int__");
      case SCRIPT -> List.of("evalsha", scriptDigest, "1", "limit:__rand_int__", "100", "10");
      case CJSON -> List.of("evalsha", scriptDigest, "1", "user:__rand_int__");
      default -> List.of("-t", name().toLowerCase(Locale.ROOT));
    };
  }

  /** Returns whether the workload depends on the value size. */
  boolean usesValueSize() {
    return usesValueSize;
  }
}
