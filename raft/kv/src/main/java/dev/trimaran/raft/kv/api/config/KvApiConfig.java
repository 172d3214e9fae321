package dev.trimaran.raft.kv.api.config;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.Membership;

/**
 * The configuration of one node's API.
 *
 * @param clusterId the cluster ID reported in response headers
 * @param self the member ID reported in response headers
 * @param membership the cluster's member list
 * @param version the etcd version whose behavior the API implements
 * @param limits the request and storage limits
 * @param retention how much history to keep
 * @param auth the settings for authentication
 */
public record KvApiConfig(
    long clusterId,
    NodeId self,
    Membership membership,
    String version,
    ApiLimits limits,
    HistoryRetention retention,
    AuthConfig auth) {}
