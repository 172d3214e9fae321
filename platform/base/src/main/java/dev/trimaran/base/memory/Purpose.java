package dev.trimaran.base.memory;

import java.util.Locale;

/** What a node uses memory for. */
public enum Purpose {
  /** Keys, their history and leases. */
  KV_DATA(Kind.DATA),
  /** The cache's entries. */
  CACHE_DATA(Kind.DATA),
  /** The event store's encryption keys and groups. */
  EVENT_DATA(Kind.DATA),
  /**
   * Recent event IDs, and the changed rows and index segments that have no file yet. They use the
   * share of {@link #EVENT_DATA}, but bound themselves, and never cause a rejection.
   */
  EVENT_BUFFERS(Kind.DATA),

  /** Raft's recent log entries and received frames. */
  RAFT(Kind.WORK),
  /** Writes that wait for Raft to commit them. */
  PROPOSALS(Kind.WORK),
  /** The cache's replication backlog, messages between nodes and persistence buffers. */
  CACHE_REPLICATION(Kind.WORK),
  /** The state of open HTTP, gRPC and plain connections. */
  CONNECTIONS(Kind.WORK),
  /** Open calls, and the requests that they have received. */
  REQUESTS(Kind.WORK),
  /** The key-value store's results, watches and waiting calls. */
  KV_CALLS(Kind.WORK),
  /** The buffers, subscriptions and temporary results of Redis clients. */
  CACHE_CLIENTS(Kind.WORK),
  /** The event store's appends, reads and subscriptions. */
  EVENT_CALLS(Kind.WORK),
  /** The responses of the JSON gateway and the dashboard. */
  HTTP(Kind.WORK),
  /** The flight recorder, and the traces that the dashboard collects from all nodes. */
  TRACES(Kind.WORK),

  /** The keys that Redis clients cache locally. */
  CACHE_TRACKING(Kind.RECLAIMABLE),
  /** Events that persistent subscriptions have read ahead. */
  EVENT_READ_AHEAD(Kind.RECLAIMABLE),
  /** Index blocks and recent events. */
  EVENT_CACHES(Kind.RECLAIMABLE),

  /** Network buffers with messages that clients have not read yet. */
  SEND_BUFFERS(Kind.DIRECT),
  /** Network buffers with messages that are incomplete or not yet processed. */
  RECEIVE_BUFFERS(Kind.DIRECT),
  /** Network buffers with messages for other nodes. */
  PEER_BUFFERS(Kind.DIRECT);

  /** The rule that limits a purpose. */
  public enum Kind {
    /** Stored data, which has a fixed share of the heap. */
    DATA,
    /** Work in progress. All such purposes share one limit. */
    WORK,
    /** Memory that can be freed at any time. Its limit falls as work in progress grows. */
    RECLAIMABLE,
    /** Memory outside the heap. All such purposes share one limit. */
    DIRECT
  }

  private final Kind kind;

  Purpose(Kind kind) {
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }

  /** Returns the name used in metrics and error messages. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
