package dev.trimaran.cache.cluster.replication;

/** A node's replication counters since its start, for {@code INFO}. */
public final class ReplicationCounts {

  /** Copies that have caught up from the backlog. */
  public long catchUps;

  /** Resyncs that this node has completed as a primary, and their bytes. */
  public long resyncs;

  public long resyncBytes;

  /** Times that this node has become a primary, and has handed the role over. */
  public long takeovers;

  public long handovers;

  /** Units that were on no quorum when this node was replaced; the new primary may lack them. */
  public long unsureUnits;

  /** Ranges that anti-entropy has compared here, and differences that it has found. */
  public long rangesChecked;

  public long differences;

  /** Differences that reads with QUORUM have found. */
  public long readRepairs;

  /** Effects that a copy could not apply. */
  public long failedEffects;

  /** How often something has happened that sound memory and code never do. */
  public long alarms() {
    return failedEffects + differences + readRepairs;
  }
}
