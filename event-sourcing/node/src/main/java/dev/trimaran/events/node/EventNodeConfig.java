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
 * @param raft the configuration of the Raft group whose log stores the events
 * @param limits the limits on commands
 * @param hash generates the key for hashing stream names if the data directory has none yet; see
 *     {@link dev.trimaran.events.node.machine.NameKey}
 * @param index the configuration of the index
 * @param scavenge the rate limit and retry settings for the cleanup of deleted events
 */
public record EventNodeConfig(
    RaftNodeConfig raft,
    EventLimits limits,
    Supplier<SipHash> hash,
    IndexConfig index,
    ScavengeConfig scavenge) {

  /** The id of the event store's Raft group within a cluster. */
  public static final long GROUP = 2;

  /**
   * The cluster id of every event store that is embedded in an application. The id is a constant,
   * so that it matches the id in the data directory when a store is reopened.
   */
  public static final long EMBEDDED_CLUSTER = 0x656d626564646564L;

  public EventNodeConfig {
    Checks.argument(raft.retention() == Retention.KEEP, "the event log requires Retention.KEEP");
    Checks.argument(
        limits.appendBytes() <= raft.limits().maxCommandBytes(),
        "appendBytes must not exceed maxCommandBytes, because each append is one log command; raise"
            + " maxCommandBytes");
  }

  /** Creates a configuration with the default scavenge settings. */
  public EventNodeConfig(
      RaftNodeConfig raft, EventLimits limits, Supplier<SipHash> hash, IndexConfig index) {
    this(raft, limits, hash, index, ScavengeConfig.DEFAULT);
  }

  public EventNodeConfig withScavenge(ScavengeConfig newScavenge) {
    return new EventNodeConfig(raft, limits, hash, index, newScavenge);
  }

  /**
   * Returns the default configuration for a cluster.
   *
   * @param base the Raft configuration to start from; its group, retention and maximum command size
   *     are overridden
   */
  public static EventNodeConfig of(RaftNodeConfig base) {
    return of(base, EventLimits.DEFAULTS);
  }

  /** Returns the default configuration with the given limits. */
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
