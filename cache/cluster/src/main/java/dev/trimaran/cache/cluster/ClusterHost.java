package dev.trimaran.cache.cluster;

import dev.trimaran.cache.cluster.model.ReplicationMemory;
import dev.trimaran.cache.cluster.replication.Storage;
import dev.trimaran.cache.core.protocol.reply.Reply;

/**
 * The buffers that the shell lends to a cluster node. Log records and replies are written to them
 * directly, because an effect object for each command would be too slow.
 */
public interface ClusterHost {

  Storage storage();

  DataFiles files();

  ReplicationMemory memory();

  /** Returns whether anyone can derive the configured hash seed, for lack of a cluster secret. */
  boolean isHashSeedPublic();

  /** Returns a new buffer for the replies to one client. */
  Reply newReply();
}
