package dev.trimaran.learn.simulator;

import dev.trimaran.learn.grader.Rule;

/**
 * The invariants of a Raft cluster. Section numbers refer to the extended version of the Raft
 * paper.
 */
public final class RaftRules {

  public static final Rule ELECTION_SAFETY =
      new Rule(
          "Election Safety",
          "A term has at most one leader.",
          "Any two majorities have a node in common. Which candidates did that node vote for?",
          "Check every line that makes your node the leader or changes its term.",
          "Raft paper, section 5.2 and figure 3.");

  public static final Rule MAJORITY =
      new Rule(
          "Majority Vote",
          "A candidate becomes the leader once a majority of nodes has voted for it in this term.",
          "Which nodes voted for the candidate, how often, and in which term?",
          "In onVoteReply(), remember that a reply can be late or duplicated. Do you clear the"
              + " collected votes when a new election starts?",
          "Raft paper, section 5.2, the paragraph that begins \"A candidate wins\".");

  public static final Rule ONE_VOTE =
      new Rule(
          "One Vote",
          "A node votes for at most one candidate per term: the first eligible candidate that"
              + " asks.",
          "Which candidate had this node already voted for in this term? Did it still remember that"
              + " vote?",
          "Check every line that sets votedFor, including the constructor.",
          "Raft paper, figure 2, RequestVote RPC; section 5.2.");

  public static final Rule TERMS =
      new Rule(
          "Terms",
          "A node that sees a higher term adopts it and becomes a follower. It rejects messages"
              + " from lower terms, and its term never decreases.",
          "What was the term of the message, and what was the term of the node?",
          "All four message handlers must start with the same term check. This includes"
              + " onVoteReply() and onAppendReply().",
          "Raft paper, section 5.1; figure 2, rules for all servers.");

  public static final Rule DURABLE =
      new Rule(
          "Durable Before Sent",
          "The term, the vote and log entries must be on disk before a node sends a message that"
              + " relies on them.",
          "If the power failed right after this message, what would the node remember?",
          "Check that you call node.save() after every change of the term or the vote, and before"
              + " you send a message.",
          "Raft paper, figure 2, persistent state.");

  public static final Rule UP_TO_DATE =
      new Rule(
          "Election Restriction",
          "A node votes only for a candidate whose log is at least as up to date as its own.",
          "Which log is more up to date: a long log with old terms, or a short log that ends in a"
              + " later term?",
          "onRequestVote() must compare the last terms and the last indexes of the two logs. Which"
              + " comparison takes precedence?",
          "Raft paper, the last paragraph of section 5.4.1.");

  public static final Rule LOG_MATCHING =
      new Rule(
          "Log Matching",
          "If two logs have the same term at an index, they are identical up to that index.",
          "Which entry did the follower have at prevLogIndex, and which entry did the leader have?",
          "In onAppendEntries(), what do you check before you accept an entry? What do you do if an"
              + " existing entry has a different term?",
          "Raft paper, section 5.3; figure 2, AppendEntries RPC, steps 2 to 4.");

  public static final Rule ACKNOWLEDGED =
      new Rule(
          "Honest Acknowledgement",
          "A follower acknowledges only entries that match the leader's log, and then keeps those"
              + " entries.",
          "Up to which index does this request prove that the follower's log matches the leader's"
              + " log? Could the request be an old one that was delayed?",
          "In onAppendEntries(), check the index in your reply, and the condition under which you"
              + " truncate the log.",
          "Raft paper, figure 2, AppendEntries RPC, step 3: only a conflict removes entries.");

  public static final Rule APPEND_ONLY =
      new Rule(
          "Leader Append-Only",
          "A leader never removes entries from its log.",
          "Why did your node call truncateFrom() while it was the leader?",
          "In onAppendEntries(), a leader must become a follower before it accepts entries from"
              + " another node.",
          "Raft paper, section 5.3 and figure 3.");

  public static final Rule COMPLETENESS =
      new Rule(
          "Leader Completeness",
          "A leader has every entry that was committed in an earlier term.",
          "Which nodes voted for this leader, and what was in their logs?",
          "Check the lastLogIndex and lastLogTerm that you send in RequestVote, and how"
              + " onRequestVote() compares them with the voter's log.",
          "Raft paper, sections 5.4.1 and 5.4.3.");

  public static final Rule COMMIT =
      new Rule(
          "Commit Needs a Majority",
          "An entry is committed only after a majority of nodes has it on disk.",
          "Which nodes had this entry? Why did your node believe that more nodes had it?",
          "On the leader, check which replies change matchIndex, and when you reset matchIndex. On"
              + " a follower, check which index you pass to commit().",
          "Raft paper, figure 2: the leader's last rule, and AppendEntries RPC, step 5.");

  public static final Rule OWN_TERM =
      new Rule(
          "Commit in Own Term",
          "A leader may commit an entry by counting its replicas only if the entry is from the"
              + " leader's own term. Older entries are committed along with such an entry.",
          "A majority has this entry. Could a node without the entry still win an election?",
          "In the code that advances the leader's commit index, check the term of the entry that"
              + " you commit.",
          "Raft paper, section 5.4.2 and figure 8.");

  public static final Rule STATE_MACHINE =
      new Rule(
          "State Machine Safety",
          "No two nodes commit different entries at one index.",
          "Before the node committed this entry, did a request from the leader confirm that the"
              + " entry matches the leader's log?",
          "In onAppendEntries(), remember that the follower's log may extend beyond the entries in"
              + " the request. Those extra entries may not match the leader's log.",
          "Raft paper, figure 2, AppendEntries RPC, step 5; section 5.4.3.");

  public static final Rule FRESH_READS =
      new Rule(
          "Fresh Reads",
          "A read sees every entry that was committed before the read began.",
          "How did the node know that it was still the leader? How did it know how much of the log"
              + " was committed?",
          "Check status(). Does it return LEADER only while the node is the leader of its current"
              + " term?",
          "Raft paper, section 8.");

  public static final Rule LEADER_ELECTED =
      new Rule(
          "A Leader Is Elected",
          "If a majority of nodes can communicate, they soon elect a leader and follow it.",
          "Does no node win, or do the others not follow the winner? Do all timers expire together?",
          "Check each call to resetElectionTimer(), also for a leader that becomes a follower. If a"
              + " node has won, check its heartbeats and the followers' status().",
          "Raft paper, section 5.2, the paragraphs on split votes and random timeouts.");

  public static final Rule PROGRESS =
      new Rule(
          "Commands Are Committed",
          "If all nodes can communicate, a command is soon committed on all of them.",
          "Which node is behind? What does the leader send to that node, and what does the node"
              + " reply?",
          "If a log is behind, check how each reply changes nextIndex. Otherwise, check when the"
              + " leader commits, and whether the followers adopt its commit index.",
          "Raft paper, section 5.3; figure 2, rules for leaders.");

  public static final Rule NO_STORM =
      new Rule(
          "No Message Storm",
          "Nodes must not keep exchanging messages that carry no new information.",
          "Does a reply make your node send a request, which causes another reply, and so on"
              + " without end?",
          "In onAppendReply(), a duplicate reply carries no new information. Do you still send a"
              + " request in response?",
          "Raft paper, section 5.3.");

  // Particular ways to violate the rules above, which both the invariants and the examples detect.

  public static final Rule TERM_NOT_RESTORED =
      TERMS.when(
          "After a restart, the node is not a follower in the term that it had saved.",
          "A restart creates a new instance of your class. Where does that instance get its term from?",
          "In the constructor, read node.savedTerm(), and start as a follower.");

  public static final Rule TERM_DECREASED =
      TERMS.when(
          "The node went back to an earlier term.",
          "Can a message arrive after the node has moved on to a later term?",
          "Check every assignment to your term. Adopt the term of a message only if it is higher.");

  public static final Rule TERM_NOT_ADOPTED =
      TERMS.when(
          "The node did not become a follower in the higher term of a message.",
          "Which of the four kinds of messages carried the higher term, and does its handler"
              + " look at the term first?",
          "All four message handlers must start with the same term check, even if they then"
              + " reject or ignore the message.");

  public static final Rule VOTE_NOT_SAVED =
      DURABLE.when(
          "The node sent a message that relies on its vote, but the vote and its term were not on disk.",
          "If the power failed right after this message, could the node vote again in the same term?",
          "Call node.save() with the new term and vote when you grant a vote. As a candidate, save"
              + " the vote for yourself before the first node.send().");

  public static final Rule TERM_NOT_SAVED =
      DURABLE.when(
          "The node replied in a term that was not on its disk.",
          "If the power failed right after this reply, in which term would the node restart?",
          "Call node.save() with the new term wherever you adopt a higher term, even if you do not vote.");

  public static final Rule MATCHING_ENTRY_REMOVED =
      ACKNOWLEDGED.when(
          "The follower removed entries that do not conflict with the request.",
          "A request can be delayed, and then carries fewer entries than the follower already"
              + " has. Does it prove that the other entries are wrong?",
          "In onAppendEntries(), call truncateFrom() only at an index where your entry and the"
              + " request's entry have different terms.");

  public static final Rule ACKNOWLEDGED_TOO_MUCH =
      ACKNOWLEDGED.when(
          "The follower acknowledged an index up to which its log is not known to match the leader's.",
          "Up to which index does this one request prove that the two logs match?",
          "In onAppendEntries(), check the index in a successful reply, and that conflicting"
              + " entries are replaced before you reply.");

  public static final Rule LEADER_COMMITS_EARLY =
      COMMIT.when(
          "The leader committed an entry that fewer than a majority of nodes have.",
          "Which nodes had this entry? Why did the leader believe that more nodes had it?",
          "Check which replies change matchIndex and to which value, and that you compare the"
              + " count, including the leader once, with node.majority().");

  public static final Rule FOLLOWER_COMMITS_EARLY =
      COMMIT.when(
          "A node that is not the leader committed an entry that the leader had not committed.",
          "A follower cannot count replicas. How does it learn that an entry is committed?",
          "In onAppendEntries(), never pass an index above the request's leaderCommit to commit()."
              + " Also check that the leader sends its commit index as leaderCommit.");

  private RaftRules() {}
}
