package dev.trimaran.raft.kv.api.call;

import dev.trimaran.raft.kv.api.config.ApiLimits;
import dev.trimaran.raft.kv.api.members.EtcdMembers;
import dev.trimaran.raft.kv.api.reply.CallMemory;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.raft.node.RaftNode;
import org.jspecify.annotations.Nullable;

/**
 * The objects that all gRPC services of one node share.
 *
 * @param node the local Raft node
 * @param reader read access to the key-value store
 * @param headers the builder of response headers
 * @param proposals the helper that proposes commands to the Raft log
 * @param limits the request and storage limits
 * @param members the members of the cluster
 * @param authorizer the permission checks
 * @param memory the memory for calls and their responses
 */
public record ServiceContext(
    RaftNode node,
    KvReader reader,
    Headers headers,
    Proposer proposals,
    ApiLimits limits,
    EtcdMembers members,
    Authorizer authorizer,
    CallMemory memory) {

  /**
   * Returns {@link KvError#CORRUPT} if the CORRUPT alarm is active, and null otherwise. Callers
   * reject the request with the returned error.
   */
  public @Nullable KvError alarmError() {
    return reader.hasCorruptAlarm() ? KvError.CORRUPT : null;
  }
}
