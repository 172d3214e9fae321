package dev.trimaran.raft.core.replication;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.log.RaftLog;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.state.CoreState;

/**
 * The follower's side of AppendEntries (Raft paper, figure 2 and section 5.3). The paper gives the
 * receiver five steps:
 *
 * <ol>
 *   <li>Reject a request from an earlier term.
 *   <li>Reject the request if the log has no entry at {@code prevIndex} with the term {@code
 *       prevTerm}.
 *   <li>If an existing entry conflicts with a new one, delete it and all later entries.
 *   <li>Append the entries that are not yet in the log.
 *   <li>Advance the commit index to the leader's, but not beyond the last new entry.
 * </ol>
 *
 * <p>Step 2 ensures that two logs with the same entry also agree on all earlier entries (Log
 * Matching). {@link Replication} is the leader's side, and {@link CommitRule} counts the responses.
 */
public final class AppendHandler {

  private AppendHandler() {}

  /** Handles a request from the leader of the current term. */
  public static void onRequest(CoreState state, NodeId from, Message.AppendRequest request) {
    RaftLog log = state.log();
    if (state.incomingSnapshot().isInstalling()) {
      respondDuringInstall(state, from, request);
      return;
    }
    if (!matches(log, request)) { // step 2
      reject(state, from, request);
      return;
    }
    accept(state, request); // steps 3 and 4
    long lastNew = request.prevIndex() + request.entries().size();
    log.commitTo(Math.max(log.knownCommit(), Math.min(request.leaderCommit(), lastNew))); // step 5
    acknowledge(state, from, request, lastNew);
  }

  /** Entries are acknowledged only once they are durable, because they count toward a commit. */
  private static void acknowledge(
      CoreState state, NodeId from, Message.AppendRequest request, long lastNew) {
    RaftLog log = state.log();
    long match = Math.max(lastNew, log.committed());
    var response =
        new Message.AppendResponse(state.term(), true, match, 0, 0, request.readContext());
    if (match <= log.durable()) {
      state.sendWhenTermDurable(from, response);
      return;
    }
    if (request.entries().isEmpty()) { // answer a heartbeat without waiting for the disk
      state.sendWhenTermDurable(from, response.upTo(log.durable()));
    }
    state.sendWhenDurable(from, response);
  }

  /**
   * Responds to a request that arrives while a snapshot is being installed. No entries can be
   * appended during the installation. The follower acknowledges only its committed entries, which
   * always match the leader's log.
   */
  private static void respondDuringInstall(
      CoreState state, NodeId from, Message.AppendRequest request) {
    long committed = state.log().committed();
    if (request.prevIndex() <= committed) {
      var response =
          new Message.AppendResponse(state.term(), true, committed, 0, 0, request.readContext());
      state.sendWhenTermDurable(from, response);
    }
  }

  private static boolean matches(RaftLog log, Message.AppendRequest request) {
    // Committed entries always match, because every later leader has them (Leader Completeness).
    return request.prevIndex() <= log.knownCommit()
        || log.matches(request.prevIndex(), request.prevTerm());
  }

  /**
   * Appends the request's entries that are not yet in the log. If an existing entry has the same
   * index as a new entry but a different term, the existing entry and all later entries are removed
   * first. Entries that match are never removed, because a delayed request must not undo what a
   * newer request has appended (Raft paper, figure 2).
   */
  private static void accept(CoreState state, Message.AppendRequest request) {
    RaftLog log = state.log();
    for (Entry entry : request.entries()) {
      if (entry.index() <= log.lastIndex()) {
        boolean committed = entry.index() <= log.knownCommit();
        if (committed || log.matches(entry.index(), entry.term())) {
          continue;
        }
        state.truncateFrom(entry.index());
      }
      state.append(entry);
    }
  }

  private static void reject(CoreState state, NodeId from, Message.AppendRequest request) {
    RaftLog log = state.log();
    long hint = log.lastPossibleMatch(request.prevIndex() - 1, request.prevTerm());
    var response =
        new Message.AppendResponse(
            state.term(),
            false,
            request.prevIndex(),
            hint,
            Math.max(0, log.termAt(hint)),
            request.readContext());
    state.sendWhenTermDurable(from, response);
  }

  /**
   * Rejects a request from an earlier term (step 1). The sender learns the current term from the
   * response and steps down.
   */
  public static void rejectStale(CoreState state, NodeId from, Message.AppendRequest request) {
    var response = new Message.AppendResponse(state.term(), false, request.prevIndex(), 0, 0, 0);
    state.out().send(from, response);
  }
}
