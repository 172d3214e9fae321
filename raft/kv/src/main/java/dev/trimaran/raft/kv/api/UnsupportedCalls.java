package dev.trimaran.raft.kv.api;

/** Error messages for the etcd calls that are not supported. */
final class UnsupportedCalls {

  static final String AUTH =
      "trimaran: users, roles and passwords are not supported: every client has full access, so"
          + " allow only trusted clients to reach this port";

  private UnsupportedCalls() {}
}
