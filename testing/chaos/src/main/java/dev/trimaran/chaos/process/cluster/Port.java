package dev.trimaran.chaos.process.cluster;

/** The TCP ports of a node. */
public enum Port {
  /** The key-value store's client port. */
  CLIENT,
  /** The port on which the Raft groups communicate. */
  PEER,
  /** The event store's client port. */
  EVENTS,
  /** The cache's port for ordinary Redis clients. */
  CACHE,
  /** The cache's port for Redis Cluster clients. */
  CACHE_CLUSTER,
  /** The port of the cache's cluster bus. */
  CACHE_BUS,
  /** The dashboard's port, on which a node also accepts network faults. */
  DASHBOARD
}
