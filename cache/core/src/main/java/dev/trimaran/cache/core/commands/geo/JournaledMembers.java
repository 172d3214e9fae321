package dev.trimaran.cache.core.commands.geo;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.commands.spec.JournalBatch;
import dev.trimaran.cache.core.store.packed.View;

/**
 * Journals members as {@code ZADD} requests. The geo commands themselves are never journaled, so a
 * replica does not repeat their computation.
 */
final class JournaledMembers {

  /** The maximum size of a score and of the framing of its member in a change record. */
  static final int SCORE_BYTES = 28;

  private final JournalBatch batch;

  JournaledMembers(Call call, int key) {
    batch = new JournalBatch(call, "ZADD", key);
  }

  void add(View member, double score) {
    batch.add(Double.toString(score).getBytes(US_ASCII), member.copy());
  }

  void flush() {
    batch.flush();
  }
}
