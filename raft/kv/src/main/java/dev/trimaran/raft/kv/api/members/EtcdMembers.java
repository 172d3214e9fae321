package dev.trimaran.raft.kv.api.members;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.client.etcd.Member;
import dev.trimaran.raft.kv.api.errors.MemberErrors;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.ClusterMember.State;
import dev.trimaran.raft.node.model.MemberList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The cluster's members as etcd's API presents them. IDs, peer URLs and states come from the member
 * list. Each member publishes its own name and client URLs by writing them to the store's log.
 */
public final class EtcdMembers {

  private static final long RETRY_MS = 100;

  private final Membership membership;
  private final KvReader reader;

  /** Cached, because every request reads it. */
  private volatile boolean isLearner;

  private volatile PeerUrls peerUrls = PeerUrls.CLEAR_TEXT;

  public EtcdMembers(Membership membership, NodeId self, KvReader reader) {
    this.membership = membership;
    this.reader = reader;
    this.isLearner = isLearner(membership.list(), self);
    membership.onChange(list -> isLearner = isLearner(list, self));
  }

  private static boolean isLearner(MemberList list, NodeId id) {
    return list.member(id).filter(member -> member.state() == State.LEARNER).isPresent();
  }

  /**
   * Returns whether this node was added as a learner and has not been promoted. A member that is
   * joining or leaving is a learner to Raft, but clients see it as an ordinary member.
   */
  public boolean isLearner() {
    return isLearner;
  }

  /** Sets the schemes of peer URLs. Call this before the API serves requests. */
  public void usePeerUrls(PeerUrls schemes) {
    peerUrls = schemes;
  }

  /** Converts peer URLs to {@code host:port}. The member list validates the result. */
  public List<String> addresses(List<String> urls) {
    for (String url : urls) {
      if (peerUrls.stripScheme(url).equals(url)) {
        throw url.matches("(https|unixs?)://.*")
            ? MemberErrors.unsupportedScheme(url)
            : MemberErrors.badUrls();
      }
    }
    return urls.stream().map(peerUrls::stripScheme).toList();
  }

  /** Returns the members, sorted by ID. A leaving member is hidden, as if it were removed. */
  public List<Member> current() {
    return membership.list().active().stream()
        .map(this::describe)
        .sorted(Comparator.comparing(Member::getID, Long::compareUnsigned))
        .toList();
  }

  /** Describes a member. etcd's clients take an empty name to mean that it has not started. */
  public Member describe(ClusterMember member) {
    Member published = published(member.id().value());
    return Member.newBuilder()
        .setID(member.id().value())
        .setName(published.getName())
        .addAllPeerURLs(member.addresses().stream().map(peerUrls::url).toList())
        .addAllClientURLs(published.getClientURLsList())
        .setIsLearner(member.state() == State.LEARNER)
        .build();
  }

  /** Returns the name and URLs that a member has published, or an empty message. */
  public Member published(long id) {
    return reader.members().stream()
        .filter(member -> member.getID() == id)
        .findFirst()
        .orElse(Member.getDefaultInstance());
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
    return FoundingDefaults.recordIfNew(node, reader)
        .thenCompose(_ -> node.propose(KvCommand.publishMember(self)))
        .handle((result, failure) -> {
          if (failure == null || node.stopped().isDone()) {
            return CompletableFuture.<Void>completedFuture(null);
          }
          return CompletableFuture.supplyAsync(() -> publish(node, self), delayed)
              .thenCompose(next -> next);
        })
        .thenCompose(next -> next);
  }
}
