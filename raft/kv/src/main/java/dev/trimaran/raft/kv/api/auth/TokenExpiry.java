package dev.trimaran.raft.kv.api.auth;

import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.port.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Expires tokens that have not been used at this node for the TTL. The time of issue counts as a
 * use at every node, so a new token works everywhere. Later uses are recorded only in this node's
 * memory, which keeps requests from writing to the Raft log.
 *
 * <p>If a use cannot be recorded because the table is full, or is lost in a restart, the token
 * expires earlier and the client authenticates again. A token never lives longer as a result.
 */
final class TokenExpiry {

  /** The maximum number of tokens whose last use is recorded. */
  static final int MAX_TOKENS = 100_000;

  private static final int TOKEN_BYTES = 100;

  private final Clock clock;
  private final Duration ttl;
  private final int maxTokens;

  /** The monotonic time of the last use, by token ID. */
  private final Map<Long, Long> lastUse = new ConcurrentHashMap<>();

  TokenExpiry(Clock clock, Duration ttl, int maxTokens) {
    this.clock = clock;
    this.ttl = ttl;
    this.maxTokens = maxTokens;
  }

  /** Returns how many tokens fit into a thirty-second of the work share. */
  static int maxTokens(MemoryPlan plan) {
    return (int) Math.min(MAX_TOKENS, Part.KV_TOKENS.of(plan.workBytes()) / TOKEN_BYTES);
  }

  /** Records a use of a verified token. Returns false if the token has expired. */
  boolean use(Token token) {
    long now = clock.nanoTime();
    Long last = lastUse.get(token.id());
    // The absolute value keeps a clock that was set back from extending a token's life.
    boolean isLive =
        last == null
            ? Math.abs(clock.currentTimeMillis() - token.issuedMillis()) < ttl.toMillis()
            : isRecent(last, now);
    if (isLive && (last != null || lastUse.size() < maxTokens)) {
      lastUse.put(token.id(), now);
    }
    return isLive;
  }

  private boolean isRecent(long use, long now) {
    return Duration.ofNanos(now - use).compareTo(ttl) < 0;
  }

  /** Removes the records of expired tokens. */
  void removeExpired() {
    long now = clock.nanoTime();
    lastUse.values().removeIf(last -> !isRecent(last, now));
  }
}
