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
          "Any two majorities have a node in common. How did that node vote?",
          "Look at every line that makes your node a leader or changes its term.",
          "Raft paper, section 5.2 and figure 3.");

  public static final Rule MAJORITY =
      new Rule(
          "Majority Vote",
          "A candidate becomes the leader once a majority of nodes has voted for it in this term.",
          "Which nodes voted for the candidate, how often, and in which term?",
          "In onVoteReply, replies can be late or duplicated. Do you reset the votes for a new"
              + " election?",
          "Raft paper, section 5.2, the paragraph that begins \"A candidate wins\".");

  public static final Rule ONE_VOTE =
      new Rule(
          "One Vote",
          "A node votes for at most one candidate per term: the first eligible candidate that"
              + " asks.",
          "Which candidate had this node already voted for in this term? Did it still remember that"
              + " vote?",
          "Look at every line that sets votedFor, the constructor included.",
          "Raft paper, figure 2, RequestVote RPC; section 5.2.");

  public static final Rule TERMS =
      new Rule(
          "Terms",
          "A node that sees a higher term adopts it and becomes a follower. It rejects messages"
              + " from lower terms, and its term never decreases.",
          "What was the term of the message, and what was the term of the node?",
          "All four message handlers must start with the same term check, including the two for"
              + " replies.",
          "Raft paper, section 5.1; figure 2, rules for all servers.");

  public static final Rule DURABLE =
      new Rule(
          "Durable Before Sent",
          "The term, the vote and log entries must be on disk before a node sends a message that"
              + " relies on them.",
          "If the power failed right after this message, what would the node remember?",
          "Compare each change of the term or the vote with your calls of save, and their order.",
          "Raft paper, figure 2, persistent state.");

  public static final Rule UP_TO_DATE =
      new Rule(
          "Election Restriction",
          "A node votes only for a candidate whose log is at least as up to date as its own.",
          "Which log is more up to date: a long log with old terms, or a short log that ends in a"
              + " later term?",
          "onRequestVote must compare both the last terms and the last indexes. Which comparison"
              + " comes first?",
          "Raft paper, section 5.4.1, its last paragraph.");

  public static final Rule LOG_MATCHING =
      new Rule(
          "Log Matching",
          "If two logs have the same term at an index, they are identical up to that index.",
          "What did the follower have at prevLogIndex, and what did the leader have?",
          "In onAppendEntries, what do you check before you accept an entry, and what do you do on"
              + " a conflict?",
          "Raft paper, section 5.3; figure 2, AppendEntries RPC, steps 2 to 4.");

  public static final Rule ACKNOWLEDGED =
      new Rule(
          "Honest Acknowledgement",
          "A follower acknowledges only entries that match the leader's log, and then keeps those"
              + " entries.",
          "How much of the follower's log has this request proven to match? Could it be a delayed,"
              + " old request?",
          "In onAppendEntries, check the index in your reply, and the condition under which you"
              + " truncate the log.",
          "Raft paper, figure 2, AppendEntries RPC, step 3: only a conflict removes entries.");

  public static final Rule APPEND_ONLY =
      new Rule(
          "Leader Append-Only",
          "A leader never removes entries from its log.",
          "Why did a leader call truncateFrom?",
          "A leader that accepts AppendEntries must have become a follower first.",
          "Raft paper, section 5.3 and figure 3.");

  public static final Rule COMPLETENESS =
      new Rule(
          "Leader Completeness",
          "A leader has every entry that was committed in an earlier term.",
          "Who voted for this leader, and what was in their logs?",
          "Check the two numbers that your RequestVote carries, and how voters compare them.",
          "Raft paper, sections 5.4.1 and 5.4.3.");

  public static final Rule COMMIT =
      new Rule(
          "Commit Needs a Majority",
          "An entry is committed only after a majority of nodes has it on disk.",
          "Which nodes had this entry? Why did your node believe that more nodes had it?",
          "On the leader, check which replies change matchIndex and when you reset it. On a"
              + " follower, check how far you commit.",
          "Raft paper, figure 2: the leader's last rule, and AppendEntries RPC, step 5.");

  public static final Rule OWN_TERM =
      new Rule(
          "Commit in Own Term",
          "A leader commits by counting replicas only for entries of its own term. Older entries"
              + " are committed indirectly, along with them.",
          "A majority has this entry. Could a node without it still win an election?",
          "Where you advance the commit index, look at the term of the entry.",
          "Raft paper, section 5.4.2 and figure 8.");

  public static final Rule STATE_MACHINE =
      new Rule(
          "State Machine Safety",
          "No two nodes commit different entries at one index.",
          "Had the leader's request proven that this entry matches the leader's log?",
          "In onAppendEntries, remember that the follower's log may extend beyond the entries in"
              + " the request.",
          "Raft paper, figure 2, AppendEntries RPC, step 5; section 5.4.3.");

  public static final Rule FRESH_READS =
      new Rule(
          "Fresh Reads",
          "A read sees every entry that was committed before the read began.",
          "How did the node know that it was still the leader, and how much of the log was"
              + " committed?",
          "Look at status(). Does it return LEADER only while the node is the leader of that term?",
          "Raft paper, section 8.");

  public static final Rule LEADER_ELECTED =
      new Rule(
          "A Leader Is Elected",
          "If a majority of nodes can communicate, they soon elect a leader and follow it.",
          "Is the election timer running on every node that needs it? Do all timers expire at the"
              + " same moment?",
          "Look at each call of resetElectionTimer, and at a leader that becomes a follower.",
          "Raft paper, section 5.2, the paragraphs on split votes and random timeouts.");

  public static final Rule PROGRESS =
      new Rule(
          "Commands Are Committed",
          "If all nodes can communicate, a command is soon committed on all of them.",
          "Which node is behind? What does the leader send to it, and what does it reply?",
          "Follow nextIndex through a rejected and a successful request. Do the followers learn the"
              + " commit index?",
          "Raft paper, section 5.3; figure 2, rules for leaders.");

  public static final Rule NO_STORM =
      new Rule(
          "No Message Storm",
          "Nodes must not keep exchanging messages that carry no new information.",
          "Which reply triggers a request whose reply triggers yet another request?",
          "In onAppendReply, a duplicate reply carries no new information. Do you send a request in"
              + " response?",
          "Raft paper, section 5.3.");

  private RaftRules() {}
}
