package dev.trimaran.raft.kv.api.config;

/**
 * The etcd version that a node reports. Clients enable features by it: kube-apiserver, for example,
 * serves consistent lists from its watch cache only with 3.4.31, 3.5.13 and later.
 *
 * @param server a version of the form major.minor.patch
 */
public record EtcdVersion(String server) {

  /** Returns the version of the cluster and of its storage, which etcd reports with patch 0. */
  public String cluster() {
    return server.substring(0, server.lastIndexOf('.')) + ".0";
  }

  /** Returns the body of the response to {@code GET /version}. */
  public String json() {
    return "{\"etcdserver\":\"%s\",\"etcdcluster\":\"%2$s\",\"storage\":\"%2$s\"}"
        .formatted(server, cluster());
  }
}
