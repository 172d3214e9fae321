package dev.trimaran.cache.cluster.model;

import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import java.util.List;

/**
 * A control message in the replication stream between two nodes. The stream delivers messages once
 * and in order, so each one refers to a definite position among the units and entries around it.
 * {@link StreamCodec} defines the bytes.
 */
public sealed interface StreamMessage {

  /** Asks for an {@link Acknowledgement} of each replica. The stamp identifies the probe. */
  record Probe(long stamp, List<Expectation> replicas) implements StreamMessage {}

  /**
   * The state in which the primary of an epoch expects a replica to be.
   *
   * @param token the replica's last version if positive; the token of a {@link Compare} if
   *     negative; 0 if the primary expects nothing
   */
  record Expectation(int shard, int epoch, long token) {}

  /** Answers a {@link Compare} with a checksum for each range, or none if the replica is empty. */
  record Checksums(int shard, long token, List<Long> ranges) implements StreamMessage {}

  /** A message that a replica accepts only from the primary that probed it last. */
  sealed interface FromPrimary extends StreamMessage {
    int shard();
  }

  /** Asks for the {@link Checksums} that a resync needs. */
  record Compare(int shard, long token) implements FromPrimary {}

  /** Starts the resync for the {@link Compare} with this token. Units follow {@code version}. */
  record Begin(int shard, long token, long version) implements FromPrimary {}

  /** Deletes the entries of a range that were not written during the resync. */
  record Clear(int shard, int range) implements FromPrimary {}

  /** Ends a resync. The replica is complete if it has reached {@code version}. */
  record End(int shard, long version) implements FromPrimary {}

  /** Deletes a replica that is no longer needed. */
  record Drop(int shard) implements FromPrimary {}

  /** Anti-entropy: the checksum of a range, including its values, at {@code version}. */
  record Check(int shard, long version, int range, long checksum) implements FromPrimary {}

  /** Read repair: the version of a key, or 0 if the key is absent, at {@code version}. */
  record Verify(int shard, long version, DatabaseKey key, long keyVersion) implements FromPrimary {}
}
