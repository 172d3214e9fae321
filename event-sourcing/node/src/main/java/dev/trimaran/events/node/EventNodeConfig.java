package dev.trimaran.events.node;

import dev.trimaran.base.Checks;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.core.stream.SipHash;
import dev.trimaran.events.node.scavenge.ScavengeConfig;
import dev.trimaran.events.node.storage.IndexConfig;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.model.NodeLimits;
import java.security.SecureRandom;
import java.util.function.Supplier;

/**
 * The configuration of a node's event store.
 *
 * @param raft of the group whose log has the events
 * @param limits of commands
 * @param hash draws the key that hashes the names of streams, for a directory without one; see
 *     {@link dev.trimaran.events.node.machine.NameKey}
 * @param index sizes of the index
 * @param scavenge speed and retries of scavenges
 */
public record EventNodeConfig(
    RaftNodeConfig raft,
    EventLimits limits,
    Supplier<SipHash> hash,
    IndexConfig index,
    ScavengeConfig scavenge) {

  /** The Raft group of the events within a cluster. */
  public static final long GROUP = 2;

  /**
   * The cluster of each store that an application has inside, so that its directory opens again.
   */
  public static final long EMBEDDED_CLUSTER = 0x656d626564646564L;

  public EventNodeConfig {
    Checks.argument(raft.retention() == Retention.KEEP, "the event log requires Retention.KEEP");
    Checks.argument(
        limits.appendBytes() <= raft.limits().maxCommandBytes(),
        "appendBytes must not exceed maxCommandBytes, because each append is one log command; raise"
            + " maxCommandBytes");
  }

  /** With the default configuration of scavenges. */
  public EventNodeConfig(
      RaftNodeConfig raft, EventLimits limits, Supplier<SipHash> hash, IndexConfig index) {
    this(raft, limits, hash, index, ScavengeConfig.DEFAULT);
  }

  public EventNodeConfig withScavenge(ScavengeConfig itsScavenge) {
    return new EventNodeConfig(raft, limits, hash, index, itsScavenge);
  }

  /**
   * The defaults for a cluster.
   *
   * @param base whose group, retention and largest command are replaced
   */
  public static EventNodeConfig of(RaftNodeConfig base) {
    return of(base, EventLimits.DEFAULTS);
  }

  /** The defaults with other limits. */
  public static EventNodeConfig of(RaftNodeConfig base, EventLimits limits) {
    RaftNodeConfig raft =
        base.withGroup(GROUP)
            .withRetention(Retention.KEEP)
            .withLimits(withMaxCommandBytes(base.limits(), limits.appendBytes()));
    long identity = SeededRandomness.mix(SeededRandomness.mix(base.clusterId()) ^ GROUP);
    return new EventNodeConfig(raft, limits, EventNodeConfig::secret, IndexConfig.of(identity));
  }

  private static SipHash secret() {
    var random = new SecureRandom();
    return new SipHash(random.nextLong(), random.nextLong());
  }

  private static NodeLimits withMaxCommandBytes(NodeLimits limits, int bytes) {
    return new NodeLimits(
        bytes,
        limits.maxInFlight(),
        limits.maxReads(),
        limits.inboxCapacity(),
        limits.maxApplyLag(),
        limits.maxAskBytes(),
        limits.proposalTimeout(),
        limits.closeTimeout());
  }
}
