package dev.trimaran.raft.kv.api;

import dev.trimaran.raft.client.etcd.Member;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.node.RaftNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The list of cluster members. IDs and peer URLs come from the initial configuration. Each member
 * publishes its own name and client addresses by writing them to the Raft log.
 */
public final class MemberList {

  private static final long RETRY_MS = 100;

  private final List<Member> initial;
  private final KvReader reader;

  /**
   * Creates the member list.
   *
   * @param initial the ID and peer URLs of each member, without names or client URLs
   */
  public MemberList(List<Member> initial, KvReader reader) {
    this.initial =
        initial.stream()
            .sorted(Comparator.comparing(Member::getID, Long::compareUnsigned))
            .toList();
    this.reader = reader;
  }

  /** Returns all members, sorted by ID. */
  public List<Member> currentMembers() {
    Map<Long, Member> published = new HashMap<>();
    reader.members().forEach(member -> published.put(member.getID(), member));
    return initial.stream().map(member -> published.getOrDefault(member.getID(), member)).toList();
  }

  /**
   * Publishes a member's name and addresses, retrying until the write succeeds. Does nothing if
   * they are already published.
   */
  public CompletableFuture<Void> publish(RaftNode node, Member self) {
    if (reader.members().contains(self)) {
      return CompletableFuture.completedFuture(null);
    }
    Executor delayed = CompletableFuture.delayedExecutor(RETRY_MS, TimeUnit.MILLISECONDS);
    return node.propose(KvCommand.publishMember(self))
        .handle((_, failure) -> {
          if (failure == null || node.stopped().isDone()) {
            return CompletableFuture.<Void>completedFuture(null);
          }
          return CompletableFuture.supplyAsync(() -> publish(node, self), delayed)
              .thenCompose(next -> next);
        })
        .thenCompose(next -> next);
  }
}
