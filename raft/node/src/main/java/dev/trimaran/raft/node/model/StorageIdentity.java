package dev.trimaran.raft.node.model;

import dev.trimaran.base.NodeId;

/**
 * Identifies the cluster, group and node that own a set of files. The identity is stored in each
 * file and checked at startup.
 *
 * @param clusterId the ID of the cluster
 * @param group the ID of the Raft group within the cluster
 * @param node the ID of the node
 */
public record StorageIdentity(long clusterId, long group, NodeId node) {}
