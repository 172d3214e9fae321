package dev.trimaran.chaos.process.cluster;

import dev.trimaran.raft.client.members.AddMemberRequest;
import dev.trimaran.raft.client.members.ClusterMember;
import dev.trimaran.raft.client.members.ListMembersRequest;
import dev.trimaran.raft.client.members.MemberState;
import dev.trimaran.raft.client.members.MembersGrpc;
import dev.trimaran.raft.client.members.RemoveMemberRequest;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Calls the member service of a single server. Each method makes one attempt. It returns an empty
 * string if it has reached its goal, and otherwise the reason for which the caller must try again.
 * A change whose response was lost may have taken effect, so every attempt reads the list first.
 */
final class MemberProbe {

  private static final long TIMEOUT_SECONDS = 5;

  private final Supplier<Channel> channel;

  MemberProbe(Supplier<Channel> channel) {
    this.channel = channel;
  }

  /**
   * Adds a member.
   *
   * @param replaces the name of the member that leaves in exchange, or an empty string
   */
  String add(String name, String peerAddress, String replaces) {
    return attempt(
        name,
        listed -> {
          if (listed.isEmpty()) {
            stub()
                .add(
                    AddMemberRequest.newBuilder()
                        .setName(name)
                        .addPeerAddresses(peerAddress)
                        .setReplaces(replaces)
                        .build());
          }
          return "";
        });
  }

  String remove(String name) {
    return attempt(
        name,
        listed -> {
          if (listed.filter(MemberProbe::isDeparting).isEmpty()) {
            stub().remove(RemoveMemberRequest.newBuilder().setMember(name).build());
          }
          return "";
        });
  }

  private static boolean isDeparting(ClusterMember member) {
    return member.getState() == MemberState.LEAVING || member.getState() == MemberState.REMOVED;
  }

  /** Checks that a member is a voter in all groups. */
  String checkVoter(String name) {
    return attempt(name, listed -> unless(MemberState.VOTER, name, listed));
  }

  String checkRemoved(String name) {
    return attempt(name, listed -> unless(MemberState.REMOVED, name, listed));
  }

  private static String unless(MemberState wanted, String name, Optional<ClusterMember> listed) {
    if (listed.isEmpty()) {
      throw new ViolationException(name + " was added, but the member list does not contain it");
    }
    ClusterMember member = listed.get();
    if (member.getState() == wanted && (wanted == MemberState.REMOVED || member.getSettled())) {
      return "";
    }
    String state = member.getState().name().toLowerCase(Locale.ROOT);
    return name + " is in the state " + state + " and waits for: " + member.getWaitsFor();
  }

  private String attempt(String name, Function<Optional<ClusterMember>, String> step) {
    var request = ListMembersRequest.newBuilder().setLinearizable(true).setIncludeRemoved(true);
    try {
      return step.apply(
          stub().list(request.build()).getMembersList().stream()
              .filter(member -> member.getName().equals(name))
              .findAny());
    } catch (StatusRuntimeException e) {
      String reason = "the membership change of " + name + " failed: " + e.getMessage();
      Status.Code code = e.getStatus().getCode();
      if (code == Status.Code.INVALID_ARGUMENT || code == Status.Code.UNIMPLEMENTED) {
        throw new UnavailableException(reason);
      }
      return reason;
    }
  }

  private MembersGrpc.MembersBlockingStub stub() {
    return MembersGrpc.newBlockingStub(channel.get())
        .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
  }
}
