package dev.trimaran.benchmarks.cache.throughput;

/** A test of redis-benchmark. */
public enum ThroughputRow {
  /** A random key of the key space. */
  SET(true),
  /** A random key of the key space; all exist. */
  GET(true),
  /** A random counter of the key space. */
  INCR(false),
  /** One list that grows from empty. */
  LPUSH(true),
  /** A random field of one hash. */
  HSET(true),
  /** A random member with a random score in one sorted set. */
  ZADD(false),
  /** Ten random keys of the key space. */
  MSET(true),
  /** {@link #LIMITER} for a random key of the key space. */
  SCRIPT(false);

  /** A rate limiter by token bucket: its arguments are the capacity, and tokens a second. */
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

  private final boolean sized;

  ThroughputRow(boolean sized) {
    this.sized = sized;
  }

  /** Whether the size of a value matters to it. */
  boolean sized() {
    return sized;
  }
}
