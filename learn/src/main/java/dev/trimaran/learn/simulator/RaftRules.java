package dev.trimaran.learn.simulator;

import dev.trimaran.learn.grader.Rule;

/** What must hold in a Raft cluster. Sections are those of the extended Raft paper. */
public final class RaftRules {

  public static final Rule ELECTION_SAFETY =
      new Rule(
          "Election Safety",
          "A term has at most one leader.",
          "Two majorities share a node. What did that node do?",
          "Look at every line that makes your node a leader or changes its term.",
          "Raft paper, section 5.2 and figure 3.");

  public static final Rule MAJORITY =
      new Rule(
          "Majority Vote",
          "A candidate leads once a majority of nodes has voted for it in this term.",
          "Which nodes voted for it, how often, and in which term?",
          "onVoteReply: replies can be late or repeated. What does a new election start from?",
          "Raft paper, section 5.2, the paragraph that begins \"A candidate wins\".");

  public static final Rule ONE_VOTE =
      new Rule(
          "One Vote",
          "A node votes for one candidate in a term: the first that it may vote for.",
          "Whom had this node voted for in this term? Did it still know?",
          "Look at every line that sets votedFor, the constructor included.",
          "Raft paper, figure 2, RequestVote RPC; section 5.2.");

  public static final Rule TERMS =
      new Rule(
          "Terms",
          "A node adopts a later term and follows. It refuses an earlier one, and never goes back.",
          "Which term did the message have, and which the node?",
          "All four handlers of messages need the same first check, those of replies too.",
          "Raft paper, section 5.1; figure 2, rules for all servers.");

  public static final Rule DURABLE =
      new Rule(
          "Durable Before Sent",
          "Term, vote and entries are on disk before a message relies on them.",
          "If the power failed right after this message, what would the node remember?",
          "Compare each change of the term or the vote with your calls of save, and their order.",
          "Raft paper, figure 2, persistent state.");

  public static final Rule UP_TO_DATE =
      new Rule(
          "Election Restriction",
          "A node votes only for a candidate whose log is at least as up to date as its own.",
          "Which is newer: a long log of old terms, or a short one that ends in a later term?",
          "onRequestVote compares two pairs of numbers. Which of the two decides first?",
          "Raft paper, section 5.4.1, its last paragraph.");

  public static final Rule LOG_MATCHING =
      new Rule(
          "Log Matching",
          "Two logs with the same term at one index are equal up to that index.",
          "What did the follower have at prevLogIndex, and what did the leader have?",
          "onAppendEntries: what is checked before an entry is taken, and what on a conflict?",
          "Raft paper, section 5.3; figure 2, AppendEntries RPC, steps 2 to 4.");

  public static final Rule ACKNOWLEDGED =
      new Rule(
          "Honest Acknowledgement",
          "A follower acknowledges only entries that match the leader's, and keeps them.",
          "How much of the follower's log has this request proven? Could it be an old request?",
          "onAppendEntries: look at the index in your reply, and at when you truncate.",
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
          "An entry is committed when a majority has it on disk, and not before.",
          "Which nodes had this entry? Why did your node believe that more had it?",
          "Leader: which replies change matchIndex, and when is it reset? Follower: up to where?",
          "Raft paper, figure 2: the leader's last rule, and AppendEntries RPC, step 5.");

  public static final Rule OWN_TERM =
      new Rule(
          "Commit in Own Term",
          "A leader counts copies only for entries of its own term. Older ones follow with them.",
          "A majority has this entry. Could a node without it still win an election?",
          "Where you advance the commit index, look at the term of the entry.",
          "Raft paper, section 5.4.2 and figure 8.");

  public static final Rule STATE_MACHINE =
      new Rule(
          "State Machine Safety",
          "No two nodes commit different entries at one index.",
          "Had the leader's request proven that this entry matches its own?",
          "onAppendEntries: the follower's log may go on beyond what the request covers.",
          "Raft paper, figure 2, AppendEntries RPC, step 5; section 5.4.3.");

  public static final Rule FRESH_READS =
      new Rule(
          "Fresh Reads",
          "A read sees every entry that was committed before the read began.",
          "How did the node know that it still leads, and how far the log is committed?",
          "Look at status(): does it say LEADER only while the node leads that term?",
          "Raft paper, section 8.");

  public static final Rule LEADER_ELECTED =
      new Rule(
          "A Leader Is Elected",
          "Where a majority can talk, a leader is soon elected, and all follow it.",
          "Does every node that needs a timeout get one? Do all get it at the same moment?",
          "Look at each call of resetElectionTimer, and at a leader that becomes a follower.",
          "Raft paper, section 5.2, the paragraphs on split votes and random timeouts.");

  public static final Rule PROGRESS =
      new Rule(
          "Commands Are Committed",
          "Where all nodes can talk, a command is soon committed on all of them.",
          "Which node is behind? What does the leader send it, and what does it answer?",
          "Follow nextIndex through a refusal and a success. Who hears of the commit index?",
          "Raft paper, section 5.3; figure 2, rules for leaders.");

  public static final Rule NO_STORM =
      new Rule(
          "No Message Storm",
          "Messages die down when there is nothing new to say.",
          "Which reply causes a request, whose reply causes another?",
          "onAppendReply: a repeated reply brings no news. Does it make you send?",
          "Raft paper, section 5.3.");

  private RaftRules() {}
}
