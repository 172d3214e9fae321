package dev.trimaran.server.member;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.client.members.MemberChange;
import dev.trimaran.raft.client.members.MemberListing;
import dev.trimaran.raft.client.members.MemberState;
import dev.trimaran.raft.kv.api.members.PeerUrls;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.ClusterMember.State;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.MemberStatus;
import dev.trimaran.raft.node.model.MembershipException;
import dev.trimaran.raft.node.model.MembershipException.Reason;
import dev.trimaran.server.config.ServerConfig.Role;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Converts the member list to the messages of the gRPC member service. */
public final class MemberListings {

  /** The attribute in which a running member advertises its release. */
  public static final String RELEASE = "release";

  private final Membership membership;
  private final MemberListing header;
  private final PeerUrls peerUrls;
  private volatile LongFunction<List<String>> clientUrls = _ -> List.of();

  /** The latest request for the members' progress, which concurrent callers share. */
  private @Nullable CompletableFuture<List<MemberStatus>> progress;

  public MemberListings(
      Membership membership, long clusterId, NodeId self, Set<Role> roles, PeerUrls peerUrls) {
    this.peerUrls = peerUrls;
    this.membership = membership;
    this.header =
        MemberListing.newBuilder()
            .setClusterId(clusterId)
            .setResponder(self.value())
            .addAllRoles(
                roles.stream().sorted().map(role -> role.name().toLowerCase(Locale.ROOT)).toList())
            .build();
  }

  void useClientUrls(LongFunction<List<String>> byMemberId) {
    clientUrls = byMemberId;
  }

  List<String> clientUrls(ClusterMember member) {
    return clientUrls.apply(member.id().value());
  }

  /** Converts peer addresses or URLs to {@code host:port}. The member list validates the result. */
  List<String> addresses(MemberList list, List<String> given) {
    return given.stream().map(text -> address(list, text.strip())).toList();
  }

  private String address(MemberList list, String text) {
    String address = peerUrls.stripScheme(text.replaceFirst("^(\\w+://.*)/$", "$1"));
    if (address.contains("://")) {
      String reason = text.startsWith("https://") ? ", because this node has no peer TLS" : "";
      throw new MembershipException(
          Reason.INVALID,
          "'%s' is not a valid peer address%s; write host:port".formatted(text, reason));
    }
    for (ClusterMember member : list.active()) {
      if (clientUrls(member).stream().anyMatch(url -> url.endsWith("://" + address))) {
        throw new MembershipException(
            Reason.INVALID,
            "%s is the client address of %s; specify a peer address, which has port 2380 by default"
                .formatted(address, member.label()));
      }
    }
    return address;
  }

  /**
   * Asks the members for their progress, which takes an election timeout if one of them is down.
   */
  CompletableFuture<MemberListing> withProgress(boolean includeRemoved) {
    return progress().thenApply(statuses -> listing(membership.list(), statuses, includeRemoved));
  }

  private synchronized CompletableFuture<List<MemberStatus>> progress() {
    if (progress == null || progress.isDone()) {
      progress = membership.status();
    }
    return progress;
  }

  /** Returns the reply to a change. It has no progress, because a new member may not be running. */
  MemberChange afterChange(NodeId changed) {
    MemberListing listing = listing(membership.list(), List.of(), true);
    MemberChange.Builder change = MemberChange.newBuilder().setListing(listing);
    listing.getMembersList().stream()
        .filter(member -> member.getId() == changed.value())
        .forEach(change::setMember);
    return change.build();
  }

  private MemberListing listing(
      MemberList list, List<MemberStatus> statuses, boolean includeRemoved) {
    MemberListing.Builder listing = header.toBuilder().setVersion(list.version());
    for (ClusterMember member : list.members()) {
      if (member.state() == State.REMOVED && !includeRemoved) {
        continue;
      }
      MemberStatus status =
          statuses.stream()
              .filter(each -> each.member().id().equals(member.id()))
              .findFirst()
              .orElseGet(() -> new MemberStatus(member, false, "", Map.of()));
      // The list may have moved on while the members were being asked.
      String waitsFor = status.member().state() == member.state() ? status.waitsFor() : "";
      NodeId replaces = member.replaces();
      listing
          .addMembersBuilder()
          .setId(member.id().value())
          .setName(member.name())
          .addAllPeerUrls(member.addresses().stream().map(peerUrls::url).toList())
          .addAllClientUrls(clientUrls(member))
          .setState(MemberState.valueOf(member.state().name()))
          .setWaitsFor(waitsFor)
          .setSettled(
              list.isSettled()
                  && (member.state() != State.LEARNER || waitsFor.equals(MemberStatus.PROMOTION)))
          .setReachable(status.reachable() || member.id().value() == header.getResponder())
          // Clients read an empty release as a member that has never started.
          .setRelease(
              member.hasStarted() ? status.attributes().getOrDefault(RELEASE, "unknown") : "")
          .setReplaces(replaces == null ? 0 : replaces.value());
    }
    return listing.build();
  }
}
