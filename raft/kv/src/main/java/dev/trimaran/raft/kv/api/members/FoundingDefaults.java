package dev.trimaran.raft.kv.api.members;

import dev.trimaran.raft.client.etcd.Member;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.node.RaftNode;
import java.util.concurrent.CompletableFuture;

/**
 * Records in a new store which defaults it was founded with. A node cannot decide that from its own
 * directory, because a member that replaces another in an old cluster starts empty too.
 *
 * <p>Every member publishes its name before it is ready, so a store is new while it has no names.
 * The record is the name of the member ID 0, which no member has. It therefore needs no command or
 * snapshot format of its own, and is shown nowhere.
 */
public final class FoundingDefaults {

  private static final Member RECORD =
      Member.newBuilder().setID(0).setName("auto-compaction-mode=bounded").build();

  private FoundingDefaults() {}

  public static boolean compactsWithinQuota(KvReader reader) {
    return reader.members().contains(RECORD);
  }

  /** Writes the record if the store is new. A founder must call this before it publishes itself. */
  static CompletableFuture<Void> recordIfNew(RaftNode node, KvReader reader) {
    CompletableFuture<Void> nothing = CompletableFuture.completedFuture(null);
    if (!reader.members().isEmpty()) {
      return nothing;
    }
    // A node that has not caught up cannot tell a new store from an old one.
    return node.readIndex()
        .thenCompose(_ ->
            reader.members().isEmpty()
                ? node.propose(KvCommand.publishMember(RECORD)).thenAccept(result -> {})
                : nothing);
  }
}
