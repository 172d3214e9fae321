package dev.trimaran.raft.core.election;

import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Refusal;
import dev.trimaran.raft.core.progress.Progress;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.state.CoreState;
import dev.trimaran.raft.core.state.PendingTransfer;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of a leadership transfer (dissertation, section 3.10). The leader stops
 * accepting proposals, brings the target's log up to date, and then asks the target to start an
 * election.
 */
public final class LeadershipTransfer {

  private LeadershipTransfer() {}

  public static void onRequest(CoreState state, Input.TransferRequested request) {
    Refusal failure = rejectionReason(state, request);
    boolean alreadyLeader = state.leaderState() != null && request.target().equals(state.self());
    if (failure != null || alreadyLeader) {
      state.out().emit(new Effect.TransferEnded(request.id(), failure));
      return;
    }
    state.transfer(new PendingTransfer(request.id(), request.target()));
  }

  private static @Nullable Refusal rejectionReason(
      CoreState state, Input.TransferRequested request) {
    if (state.leaderState() == null) {
      return Refusal.NO_LEADER;
    }
    if (state.transfer() != null) {
      return Refusal.TRANSFERRING;
    }
    boolean isVoter = state.membership().current().isVoter(request.target());
    return isVoter ? null : Refusal.TRANSFER_FAILED;
  }

  /**
   * Sends a TimeoutNow message to the transfer target once the target's log has caught up. The
   * message makes the target start an election immediately. This method is called after each input
   * has been handled.
   */
  public static void flush(CoreState state) {
    PendingTransfer transfer = state.transfer();
    Leader leader = state.leaderState();
    if (transfer == null || leader == null) {
      return;
    }
    Progress target = leader.follower(transfer.target());
    boolean caughtUp = target != null && target.match() == state.log().lastIndex();
    if (caughtUp && transfer.shouldSendTimeoutNow()) {
      state.out().send(transfer.target(), new Message.TimeoutNow(state.term()));
    }
  }
}
