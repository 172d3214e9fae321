package dev.trimaran.raft.kv.api;

import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.node.RaftNode;
import org.jspecify.annotations.Nullable;

/**
 * The objects that all services share.
 *
 * @param node this member of the Raft group
 * @param reader reads the applied state
 * @param headers builds response headers
 * @param proposals replicates commands
 * @param limits the request and storage limits
 */
record ServiceContext(
    RaftNode node, KvReader reader, Headers headers, Proposer proposals, ApiLimits limits) {

  /**
   * Returns the error that otherwise valid requests get while the CORRUPT alarm is active. Returns
   * null if the alarm is not active.
   */
  @Nullable KvError alarmError() {
    return reader.corrupt() ? KvError.CORRUPT : null;
  }
}
