package dev.trimaran.benchmarks.cache.throughput;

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
  /** Adds a random member with a random score to a single sorted set. */
  ZADD(false),
  /** Sets ten random keys. */
  MSET(true),
  /** Runs the {@link #LIMITER} script on a random key. */
  SCRIPT(false);

  /**
   * A token bucket rate limiter. Its arguments are the capacity and the refill rate in tokens per
   * second.
   */
  static final String LIMITER =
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

  /** Returns whether the workload depends on the value size. */
  boolean usesValueSize() {
    return usesValueSize;
  }
}
