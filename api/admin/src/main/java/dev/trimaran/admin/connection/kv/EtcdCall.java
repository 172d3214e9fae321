package dev.trimaran.admin.connection.kv;

/** The etcd API methods, each with its path under {@code /v3/} on the JSON gateway. */
public enum EtcdCall {
  RANGE("kv/range", true),
  PUT("kv/put", false),
  DELETE("kv/deleterange", false),
  TXN("kv/txn", false),
  COMPACT("kv/compaction", false),
  LEASE_GRANT("lease/grant", false),
  LEASE_REVOKE("lease/revoke", false),
  LEASE_TIME_TO_LIVE("lease/timetolive", true),
  LEASES("lease/leases", true),
  KEEP_ALIVE("lease/keepalive", true),
  MEMBERS("cluster/member/list", true),
  STATUS("maintenance/status", true),
  AUTHENTICATE("auth/authenticate", true);

  private final String path;
  private final boolean safeToRetry;

  EtcdCall(String path, boolean safeToRetry) {
    this.path = path;
    this.safeToRetry = safeToRetry;
  }

  String path() {
    return path;
  }

  /** Returns whether the call can be retried safely when its outcome is unknown. */
  boolean isSafeToRetry() {
    return safeToRetry;
  }
}
