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
          "The reply does not acknowledge all of the request's entries.",
          "Given prevLogIndex and the number of entries, what is the index of the request's last entry?",
          "In onAppendEntries(), check the index in a successful reply. Entries that you"
              + " already had count too.");

  static final Rule NOT_APPENDED =
      APPEND.when(
          "The follower's log does not contain each of the request's entries exactly once.",
          "Which entries of the request are new to this follower?",
          "In onAppendEntries(), skip the entries that you already have, and call log.append()"
              + " for the others.");

  static final Rule MISMATCH_ACCEPTED =
      RaftRules.LOG_MATCHING.when(
          "The follower accepted a request although it lacks the entry at prevLogIndex with prevLogTerm.",
          "Which entry does the follower have at prevLogIndex, and which entry does the leader have?",
          "In onAppendEntries(), check both the length of your log and the term at"
              + " prevLogIndex, even for a heartbeat.");

  static final Rule CONFLICT_KEPT =
      RaftRules.LOG_MATCHING.when(
          "The follower did not replace a conflicting entry, and everything after it, with the"
              + " leader's entries.",
          "Two entries have the same index but different terms. Which of them stays?",
          "In onAppendEntries(), call truncateFrom() at the first index whose term differs, then append.");

  static final Rule COMMIT_NOT_FOLLOWED =
      RaftRules.PROGRESS.when(
          "The follower commits too late: it does not adopt the leader's commit index.",
          "How does a follower learn that an entry is committed when no new entries follow?",
          "In onAppendEntries(), call log.commit() for every accepted request, including a heartbeat.");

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
          "In onNewEntries() and onHeartbeatTimer(), send log.entriesFrom(nextIndex) to each peer.");

  static final Rule NO_BACKTRACKING =
      RaftRules.PROGRESS.when(
          "The leader does not go back far enough after a follower rejects its request.",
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
          "A delayed reply lowered matchIndex, so the leader missed a majority.",
          "Replies can arrive out of order. Can a follower lose an entry that it acknowledged in this term?",
          "In onAppendReply(), only ever increase matchIndex.");

  static final Rule COMMIT_NOT_SENT =
      RaftRules.PROGRESS.when(
          "The leader does not send its commit index to the followers.",
          "How does a follower learn that an entry is committed?",
          "Send log.commitIndex() as leaderCommit in every AppendEntries request, including heartbeats.");

  static final Rule OLD_MATCH_KEPT =
      RaftRules.COMMIT.when(
          "The leader used matchIndex values from an earlier term in which it was the leader.",
          "Another leader has replaced entries since then. What do the old values say about the"
              + " followers' logs now?",
          "Reset matchIndex to 0 for every peer each time that the node wins an election.");

  static final Rule LATE_REPLY_COUNTED =
      RaftRules.COMMIT.when(
          "The leader counted a delayed reply from an earlier term.",
          "Which entries did that reply acknowledge, and are they still in the log?",
          "In onAppendReply(), ignore a reply whose term is lower than the current term.");

  static final Rule NOT_LEADER_COMMITS =
      RaftRules.COMMIT.when(
          "A node that is no longer the leader counted replies and committed an entry.",
          "Replies can arrive after the node has stepped down or restarted. Who may count replicas?",
          "In onAppendReply(), return after the term check unless the node is the leader.");

  private ReplicationRules() {}
}
