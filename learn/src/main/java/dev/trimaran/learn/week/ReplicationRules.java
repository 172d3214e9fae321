package dev.trimaran.learn.week;

import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.simulator.RaftRules;

/** The rules of weeks 3 and 4, and the mistakes that their checks detect. */
final class ReplicationRules {

  static final Rule APPEND =
      new Rule(
          "Append",
          "A follower appends the entries that it is missing, and replies with the last index at"
              + " which the logs match.",
          "Given prevLogIndex and the number of entries in the request, what is the index of the"
              + " request's last entry?",
          "In onAppendEntries(), use node.log().append(). The Javadoc of AppendReply explains which"
              + " index to return.",
          "Raft paper, figure 2, AppendEntries RPC, step 4.");

  static final Rule SEND =
      new Rule(
          "Send Entries",
          "A leader sends each follower the entries from that follower's nextIndex onward, together"
              + " with the index and term of the preceding entry.",
          "To which value does a new leader initialize nextIndex? Which entry does prevLogIndex"
              + " then refer to?",
          "onNewEntries() and onHeartbeatTimer() can share one method that sends entries. Use"
              + " Log.entriesFrom() and Log.termAt().",
          "Raft paper, figure 2, volatile state on leaders and rules for leaders.");

  static final Rule MATCH_REJECTED =
      APPEND.when(
          "The follower rejected a request although its log contains the entry at prevLogIndex"
              + " with prevLogTerm.",
          "Does it matter whether the follower has more entries after prevLogIndex? What is the"
              + " term at index 0?",
          "In onAppendEntries(), reject only if prevLogIndex is beyond the end of your log, or"
              + " the term at that index differs.");

  static final Rule ACKNOWLEDGED_TOO_LITTLE =
      APPEND.when(
          "The index in the reply is lower than the index up to which the request proves a match.",
          "Given prevLogIndex and the number of entries, what is the index of the request's last entry?",
          "In onAppendEntries(), check the index in a successful reply. Entries that you"
              + " already had count too.");

  static final Rule NOT_APPENDED =
      APPEND.when(
          "The follower's log is not its earlier entries followed by the request's new entries.",
          "Which entries of the request are new to this follower?",
          "In onAppendEntries(), keep the entries that you have, and call log.append() for the others.");

  static final Rule MISMATCH_ACCEPTED =
      RaftRules.LOG_MATCHING.when(
          "The follower accepted a request although it lacks the entry at prevLogIndex with prevLogTerm.",
          "Which entry does the follower have at prevLogIndex, and which entry does the leader have?",
          "In onAppendEntries(), check both the length of your log and the term at"
              + " prevLogIndex, even for a heartbeat.");

  static final Rule CONFLICT_KEPT =
      RaftRules.LOG_MATCHING.when(
          "After a conflict, the follower's log is not its matching entries followed by the leader's.",
          "Two entries have the same index but different terms. Which of them stays?",
          "In onAppendEntries(), call truncateFrom() at the first index whose term differs, then append.");

  static final Rule COMMIT_NOT_FOLLOWED =
      RaftRules.PROGRESS.when(
          "The follower commits too late: its commit index is lower than the request allows.",
          "How does a follower learn that an entry is committed when no new entries follow?",
          "In onAppendEntries(), check the index that you pass to log.commit(). Call it for every"
              + " accepted request, including a heartbeat.");

  static final Rule UNCHECKED_COMMIT =
      RaftRules.STATE_MACHINE.when(
          "The follower committed entries that the request did not prove to match the leader's log.",
          "The follower may hold entries from an old leader. Up to which index does this"
              + " request vouch for its log?",
          "In onAppendEntries(), commit only after the consistency check has passed, and at"
              + " most up to the request's last entry.");

  static final Rule WRONG_PREVIOUS =
      SEND.when(
          "prevLogIndex and prevLogTerm do not describe the entry just before the entries in the request.",
          "If the first entry in a request has index nextIndex, which entry precedes it?",
          "Send nextIndex - 1 as prevLogIndex, and log.termAt() of that index as prevLogTerm.");

  static final Rule NOT_SENT =
      SEND.when(
          "The leader did not send a new entry to every follower.",
          "Where does nextIndex point for a follower that has all earlier entries?",
          "In onNewEntries() and onHeartbeatTimer(), send log.entriesFrom(nextIndex) to each peer."
              + " Also check how a successful reply changes nextIndex.");

  static final Rule NO_BACKTRACKING =
      RaftRules.PROGRESS.when(
          "After repeated rejections, the leader has still not sent a request with prevLogIndex 0.",
          "A follower with an empty log rejects every request except one. Which prevLogIndex"
              + " does that request have?",
          "In onAppendReply(), lower nextIndex after a rejection. Its smallest value is 1.");

  static final Rule COMMITS_LATE =
      RaftRules.PROGRESS.when(
          "The leader commits too late: a majority has an entry of its term, but the entry is not committed.",
          "Did you count the leader's own log? Which is the highest index that a majority has?",
          "After each successful reply, update matchIndex, and commit the highest index that"
              + " node.majority() nodes have.");

  static final Rule HALF_COMMITS =
      RaftRules.COMMIT.when(
          "The leader committed an entry that at most half of the nodes have.",
          "If two of four nodes have an entry, can the other two nodes be sure to know about it?",
          "Compare the replicas, including the leader once, with node.majority(). If you sort"
              + " matchIndex, check which element you take when the cluster size is even.");

  static final Rule MATCH_LOWERED =
      RaftRules.PROGRESS.when(
          "After replies arrived out of order, the leader did not commit an entry that a majority has.",
          "Replies can arrive out of order. Can a follower lose an entry that it acknowledged in this term?",
          "In onAppendReply(), never lower matchIndex, and look for a majority after every increase.");

  static final Rule COMMIT_NOT_SENT =
      RaftRules.PROGRESS.when(
          "A follower did not get the leader's commit index within two heartbeats.",
          "How does a follower learn that an entry is committed?",
          "Send log.commitIndex() as leaderCommit in every AppendEntries request, including heartbeats.");

  static final Rule OLD_MATCH_KEPT =
      RaftRules.COMMIT.when(
          "A node that became the leader a second time committed an entry that no majority has.",
          "Another leader has replaced entries in between. What do the old values of matchIndex say"
              + " about the followers' logs now?",
          "Reset matchIndex to 0 for every peer each time that the node wins an election.");

  static final Rule LATE_REPLY_COUNTED =
      RaftRules.COMMIT.when(
          "After a delayed reply from an earlier term, the leader committed an entry that no majority has.",
          "Which entries did that reply acknowledge, and are they still in the log?",
          "In onAppendReply(), ignore a reply whose term is lower than the current term.");

  static final Rule NOT_LEADER_COMMITS =
      RaftRules.COMMIT.when(
          "A restarted node committed an entry, although it is not the leader and has heard from none.",
          "Replies can arrive after the node has stepped down or restarted. Who may count replicas?",
          "In onAppendReply(), return after the term check unless the node is the leader.");

  private ReplicationRules() {}
}
