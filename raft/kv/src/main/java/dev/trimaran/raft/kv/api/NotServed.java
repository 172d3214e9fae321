package dev.trimaran.raft.kv.api;

/** The error texts of etcd's calls that are not served yet. Each names an alternative. */
final class NotServed {

  static final String AUTH =
      "trimaran: users, roles and passwords are not served yet: any client may do everything, so"
          + " let only trusted ones reach the port";
  static final String MEMBERS =
      "trimaran: members cannot change yet: they are those of --initial-cluster at the first start";
  static final String SNAPSHOT =
      "trimaran: a snapshot cannot be fetched yet: stop a node and copy its data directory, or read"
          + " all keys at one revision";

  private NotServed() {}
}
