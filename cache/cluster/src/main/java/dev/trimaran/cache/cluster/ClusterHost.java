package dev.trimaran.cache.cluster;

import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.replication.Storage;
import dev.trimaran.cache.core.protocol.reply.Reply;

/** The ports of a node in a cluster, which its shell provides. */
public interface ClusterHost extends Bus, Storage, Notices {

  /** Milliseconds of a monotonic clock, above 0. */
  long monotonicMs();

  long wallMs();

  /** Proposes a command to the table's Raft group; called on voters alone. It may be lost. */
  void propose(byte[] command);

  /** The cluster that this node's directory belongs to; 0 for none. */
  long clusterId();

  /** Stores that durably. */
  void clusterId(long id);

  /** A buffer for the replies of a client. */
  Reply newReply();

  /** This node cannot be part of the cluster, and must end; the text has the remedy. */
  void refused(String why);

  /** This node was removed from the cluster, holds nothing any more, and may end. */
  void removed();
}
