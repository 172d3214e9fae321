package dev.trimaran.testcluster.model;

/** One of the three systems that a test cluster can run. */
public enum Service {
  /** The cache, which has Redis's protocol. */
  CACHE,
  /** The key-value store, which has etcd's API. */
  KEY_VALUE_STORE,
  /** The event store, which has KurrentDB's protocol. */
  EVENT_STORE
}
