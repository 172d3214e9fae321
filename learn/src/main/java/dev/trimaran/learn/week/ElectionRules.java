package dev.trimaran.learn.week;

import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.simulator.RaftRules;

/** The rules of weeks 1 and 2, and the mistakes that their checks detect. */
final class ElectionRules {

  static final Rule STAND =
      new Rule(
          "Stand for Election",
          "After an election timeout, a node increments its term, becomes a candidate, and requests"
              + " votes from all other nodes.",
          "What are the four things that a node does when it becomes a candidate?",
          "In onElectionTimeout(), use node.peers() to find the other nodes, and node.send() to"
              + " send a RequestVote to each of them.",
          "Raft paper, figure 2, rules for candidates.");

  static final Rule HEARTBEATS =
      new Rule(
          "Heartbeats",
          "A leader sends AppendEntries regularly. A node that receives these messages follows that"
              + " leader and does not start an election.",
          "How does a follower know that there is a leader, and that the leader is still alive?",
          "Send heartbeats in onHeartbeatTimer(). In onAppendEntries(), update the node's role,"
              + " record the leader, and reset the election timer.",
          "Raft paper, section 5.2: the first paragraph, and the paragraph on a candidate that is"
              + " waiting for votes.");

  static final Rule TIMER =
      new Rule(
          "Election Timer",
          "A node resets its election timer when it starts an election, grants a vote, or hears"
              + " from its leader. A leader ignores the timer.",
          "Suppose that a candidate with a stale log keeps requesting votes. If each request resets"
              + " the other nodes' timers, when can one of them start an election?",
          "Check each call to resetElectionTimer(). Do you reset the timer for a request that you"
              + " reject?",
          "Raft paper, figure 2, rules for followers.");

  static final Rule TIMEOUT =
      new Rule(
          "Election Timeout",
          "An election timeout is a random number of ticks, normally between electionTicks()"
              + " and twice that value.",
          "Which values can your timeout take?",
          "Check the argument of resetElectionTimer().",
          "Raft paper, sections 5.2 and 5.6.");

  static final Rule NO_CANDIDATE =
      STAND.when(
          "After a timeout, the node is not a candidate in the expected term.",
          "Does a second timeout start another term, even though the node is already a candidate?",
          "In onElectionTimeout(), increment the term and change the role, unless the node is the"
              + " leader. A new node starts in term 0.");

  static final Rule NO_REQUESTS =
      STAND.when(
          "The candidate did not ask every other node for its vote in the new term.",
          "Which nodes does node.peers() return, and which term does your request carry?",
          "In onElectionTimeout(), increment the term first, then call node.send() for each peer.");

  static final Rule VOTE_WITHHELD =
      RaftRules.ONE_VOTE.when(
          "The node rejected a candidate although it had not voted in the candidate's term.",
          "Which condition in onRequestVote() was false? Does a vote from an earlier term still count?",
          "Check when onRequestVote() grants a vote. A higher term must clear votedFor before that.");

  static final Rule SECOND_VOTE =
      RaftRules.ONE_VOTE.when(
          "The node voted for two candidates in one term.",
          "What does the node remember about the vote that it has already granted?",
          "In onRequestVote(), check votedFor before you grant a vote, and set it when you do. Only a"
              + " higher term may clear it.");

  static final Rule REPEAT_REJECTED =
      RaftRules.ONE_VOTE.when(
          "The node rejected a repeated request from the candidate that it had voted for.",
          "If the first reply was lost, how can the candidate learn about the vote?",
          "In onRequestVote(), also grant the vote if votedFor equals the sender. Compare NodeIds"
              + " with equals(), and change votedFor only when you grant a vote.");

  static final Rule NO_SELF_VOTE =
      RaftRules.ONE_VOTE.when(
          "A candidate voted for another candidate of the same term.",
          "Who gets the vote of a candidate?",
          "In onElectionTimeout(), set votedFor to node.self(). Only a higher term may clear it.");

  static final Rule VOTE_CLEARED =
      RaftRules.ONE_VOTE.when(
          "The node voted a second time in one term, after it had heard from that term's leader.",
          "Does hearing from the leader start a new term?",
          "Clear votedFor only when the term increases, not whenever the role changes.");

  static final Rule VOTE_NOT_RESTORED =
      RaftRules.ONE_VOTE.when(
          "After a restart, the node voted a second time in the same term.",
          "A restart creates a new instance of your class. Where does that instance get its vote from?",
          "In the constructor, read node.savedVote(), and keep that vote until the term increases.");

  static final Rule STALE_ACCEPTED =
      RaftRules.TERMS.when(
          "The node accepted a request from an earlier term, or changed its state because of it.",
          "Can the sender of a request with a lower term still be a valid candidate or leader?",
          "In onRequestVote() and onAppendEntries(), reject a request whose term is lower than"
              + " the node's, and change no state.");

  static final Rule REPLY_TERM =
      RaftRules.TERMS.when(
          "The reply does not carry the highest term that the node has seen or saved.",
          "How does a sender with an old term learn that it is out of date?",
          "Adopt a higher term before you build the reply. Pass your own term, not the request's, to"
              + " the reply and to node.save().");

  static final Rule OLD_LEADER_KEPT =
      RaftRules.TERMS.when(
          "status() names a leader that has not won the node's current term.",
          "Who is the leader of a term whose election has not finished?",
          "Set leader to null wherever the term increases: when you adopt a term, and when you"
              + " start an election.");

  static final Rule REJECTION_COUNTED =
      RaftRules.MAJORITY.when(
          "After a rejection, the candidate became the leader with only two of five votes.",
          "What does a VoteReply mean if granted is false?",
          "In onVoteReply(), check reply.granted(), and compare the votes with node.majority().");

  static final Rule DUPLICATE_COUNTED =
      RaftRules.MAJORITY.when(
          "After a duplicated reply, the candidate became the leader with only two of five votes.",
          "The network can deliver a reply twice. How many different nodes have voted?",
          "In onVoteReply(), collect the voters in a Set instead of incrementing a counter.");

  static final Rule OLD_VOTES_KEPT =
      RaftRules.MAJORITY.when(
          "In its second election, the candidate became the leader with only two of five votes.",
          "For which term was each of the collected votes granted?",
          "In onElectionTimeout(), clear the collected votes.");

  static final Rule LATE_VOTE_COUNTED =
      RaftRules.MAJORITY.when(
          "After a delayed vote from an earlier term, the candidate became the leader without a majority.",
          "Which election does this reply belong to?",
          "In onVoteReply(), ignore a reply whose term is lower than the current term.");

  static final Rule FOLLOWER_COUNTS =
      RaftRules.MAJORITY.when(
          "The node did not remain a follower when a vote request and late votes of its term arrived.",
          "Can a node still win an election after it has accepted a leader of that term?",
          "In onVoteReply(), count a vote only while the node is a candidate.");

  static final Rule TOO_FEW_VOTES =
      RaftRules.MAJORITY.when(
          "The candidate became the leader with votes from at most half of the nodes.",
          "If two of four votes were enough, what could the other two nodes do in the same term?",
          "Compare the votes, including your own, with node.majority(). node.peers() does not"
              + " include the node itself.");

  static final Rule ELECTION_ABANDONED =
      RaftRules.MAJORITY.when(
          "The candidate left its election, although it had seen no majority, leader or higher term.",
          "Can a candidate still win after one node has rejected it?",
          "In onVoteReply(), change the role or the term only for a majority or a higher term.");

  static final Rule MAJORITY_IGNORED =
      RaftRules.MAJORITY.when(
          "The candidate received a majority of the votes, but is not the leader of that term.",
          "Which votes has the candidate counted? Do they include its own vote?",
          "In onVoteReply(), become the leader, in the same term, once the votes reach node.majority().");

  private static final Rule KNOWN_LEADER =
      new Rule(
          "Known Leader",
          "status() names the leader of the current term as soon as the node knows it.",
          "How does a client find the leader?",
          "Check every assignment to your leader field.",
          "The Javadoc of Status; Raft paper, section 8.");

  static final Rule LEADER_UNKNOWN =
      KNOWN_LEADER.when(
          "The leader's status() does not name the node itself as the leader.",
          "Clients use status() to find the leader. What should the leader itself answer?",
          "When the node wins an election, set leader to node.self().");

  static final Rule LEADER_NOT_RECORDED =
      KNOWN_LEADER.when(
          "After AppendEntries of the current term, status() does not name the sender as the leader.",
          "Who can send AppendEntries in the current term? Does that depend on whether the entries match?",
          "In onAppendEntries(), set leader right after the term check, before you look at the log.");

  static final Rule NO_HEARTBEATS =
      HEARTBEATS.when(
          "The leader does not send every follower a heartbeat of its term at regular intervals.",
          "How does a follower know that the leader is still alive when no client writes?",
          "In onHeartbeatTimer(), a leader sends AppendEntries with its current term to each of"
              + " node.peers().");

  static final Rule NOT_LEADER_SENDS =
      HEARTBEATS.when(
          "A node that is not the leader sent AppendEntries.",
          "onHeartbeatTimer() is called in every role, and replies can arrive in every role."
              + " Who may send AppendEntries?",
          "Check the role wherever you send AppendEntries, including in onHeartbeatTimer().");

  static final Rule LEADER_REJECTED =
      HEARTBEATS.when(
          "The node rejected a heartbeat of its current term, or is not a follower of that term afterward.",
          "What does a candidate learn from an AppendEntries request whose term equals its own?",
          "In onAppendEntries(), become a follower and reply with success, even if the term is not"
              + " higher than yours. Every log matches at prevLogIndex 0.");

  static final Rule HEARTBEAT_IGNORED =
      HEARTBEATS.when(
          "A follower moved to a new term, although no node and no link had failed.",
          "Did the follower keep receiving heartbeats? What must it do for each of them?",
          "In onAppendEntries(), reset the election timer unless the request is from an earlier term."
              + " Also check that the leader stays the leader, and keeps sending heartbeats.");

  static final Rule LEADER_STANDS =
      TIMER.when(
          "The elected node moved to a new term, although no node and no link had failed.",
          "A leader receives no heartbeats. What should it do when the timer that it set as a"
              + " candidate expires?",
          "In onElectionTimeout(), return at once if the node is the leader. Only a higher term may"
              + " make a leader step down.");

  static final Rule TIMER_NOT_STARTED =
      TIMEOUT.when(
          "After it started, the node waited for two minutes without starting an election.",
          "Who starts the election timer for the first time?",
          "Call resetElectionTimer() in the constructor. Its unit is ticks of 10 ms.");

  static final Rule TIMER_NOT_RESTARTED =
      TIMEOUT.when(
          "A candidate that got no replies waited for two minutes without starting another election.",
          "The timer expires once and then stays off. Who starts it again?",
          "Call resetElectionTimer() whenever you start an election.");

  static final Rule TIMEOUT_TOO_LONG =
      TIMEOUT.when(
          "The node waited for more than 2 s before an election. resetElectionTimer() takes ticks,"
              + " not milliseconds, and a tick is 10 ms.",
          "The paper suggests 150 to 300 ms. How many ticks is that?",
          "Derive the timeout from node.electionTicks() and node.random(), so that it also fits"
              + " a real server.");

  static final Rule TIMEOUT_TOO_SHORT =
      TIMEOUT.when(
          "The node started an election after fewer than electionTicks() ticks.",
          "What is the smallest value that you pass to resetElectionTimer()?",
          "Add the random part to node.electionTicks().");

  static final Rule FIXED_TIMEOUT =
      RaftRules.LEADER_ELECTED.when(
          "Every measured election timeout has the same length, and the nodes did not agree on a leader.",
          "Three candidates have each voted for themselves. What could make one of them start"
              + " the next election first?",
          "Add a new value from node.random() to the timeout each time that you reset the timer.");

  static final Rule NO_TIMER_AFTER_LEADING =
      RaftRules.LEADER_ELECTED.when(
          "A former leader did not become a candidate, although it heard from no leader for 5 s.",
          "The timer expired while the node was the leader. What starts it again?",
          "Reset the election timer when a leader becomes a follower.");

  static final Rule RESET_BY_REJECTED_VOTE =
      TIMER.when(
          "The node started no election while a candidate with a stale log kept requesting its vote.",
          "A candidate with a stale log keeps requesting votes. If each request resets the"
              + " other timers, when can a better candidate start?",
          "Reset the timer only if you grant the vote. Adopting a higher term does not reset"
              + " it, unless the node was the leader.");

  static final Rule RESET_BY_OLD_LEADER =
      TIMER.when(
          "The node started no election while it kept receiving AppendEntries from an earlier term.",
          "Does a message from a replaced leader show that the current term has a leader?",
          "In onAppendEntries(), reset the timer after the term check, not before it.");

  static final Rule NO_RESET_FOR_VOTE =
      TIMER.when(
          "The node started an election within 50 ms after a vote request that it must grant.",
          "How much time does the candidate get to finish its election?",
          "In onRequestVote(), reset the timer to a full timeout when you grant the vote.");

  static final Rule NO_RESET_ON_MISMATCH =
      TIMER.when(
          "The follower started an election within 50 ms after a request that did not match its log.",
          "Repairing a long log takes many rejected requests. Is the leader alive during that time?",
          "In onAppendEntries(), reset the timer right after the term check, before you compare the logs.");

  static final Rule STALE_LOG_ELECTED =
      RaftRules.UP_TO_DATE.when(
          "The node voted for a candidate whose log is less up to date than its own.",
          "Which log is more up to date: a long log with old terms, or a short log that ends in"
              + " a later term?",
          "In onRequestVote(), compare the last terms first. Compare the last indexes only if"
              + " the last terms are equal.");

  static final Rule GOOD_LOG_REJECTED =
      RaftRules.UP_TO_DATE.when(
          "The node rejected a candidate whose log is at least as up to date as its own.",
          "Does the length matter if the last terms differ? Is an equal log good enough?",
          "In onRequestVote(), a later last term is always enough. With equal last terms, an equal"
              + " last index is enough. A rejected request must not use up the vote.");

  static final Rule LOG_MISREPORTED =
      RaftRules.UP_TO_DATE.when(
          "The vote request does not describe the last entry of the candidate's log.",
          "Is the term of the last entry the same as the node's current term?",
          "In onElectionTimeout(), send log.lastIndex() and log.lastTerm(), in that order.");

  private ElectionRules() {}
}
