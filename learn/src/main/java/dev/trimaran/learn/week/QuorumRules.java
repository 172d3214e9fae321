package dev.trimaran.learn.week;

import dev.trimaran.learn.grader.Rule;

/** The rules of week 8, followed by the mistakes that violate them. */
final class QuorumRules {

  static final Rule WRITE_QUORUM =
      new Rule(
          "Write Quorum",
          "A put is sent to all three replicas, and succeeds if and only if at least two"
              + " acknowledge it.",
          "How many replicas acknowledged the write? Did you send the write to all three replicas?",
          "In put(), count the write() calls that return true. Always call write() for all three"
              + " replicas, even after a failure or after two successes.",
          "Dynamo paper, section 4.5.");

  static final Rule READ_QUORUM =
      new Rule(
          "Read Quorum",
          "A get succeeds if and only if at least two replicas respond, and returns the newest of"
              + " their values.",
          "Two of the three replicas acknowledged a write, and two respond to a later read. Why"
              + " must at least one of the responses contain that write?",
          "In get(), a replica that returns Versioned.NONE still counts as a response. Compare all"
              + " responses, because the first one may not have the newest value.",
          "Dynamo paper, section 4.5: R + W > N.");

  static final Rule READ_REPAIR =
      new Rule(
          "Read Repair",
          "A get writes its result to each replica that responded with an older value, and to no"
              + " other replica.",
          "A read has found that a replica has an outdated value. If get() does not update that"
              + " replica, what else will?",
          "In get(), remember each replica's response. Once you know the newest value, write it"
              + " only to the replicas that returned an older value.",
          "Dynamo paper, section 5, on read repair.");

  static final Rule HINTS =
      new Rule(
          "Hinted Handoff",
          "If a replica misses a write, the coordinator stores the write as a hint. It delivers the"
              + " hint later, and then discards the hint.",
          "What must you store so that you can deliver the write later? What should happen to the"
              + " hint if the replica is still unreachable?",
          "Check put() and handOff(). A replica can miss two writes to the same key, and the older"
              + " write may come second. Which value does your hint keep?",
          "Dynamo paper, section 4.6.");

  static final Rule NOT_WRITTEN =
      WRITE_QUORUM.when(
          "A reachable replica did not get the write.",
          "Does put() stop after a failure, or after two successes?",
          "In put(), call write() for every node in replicas.of(key).");

  static final Rule WEAK_WRITE =
      WRITE_QUORUM.when(
          "put() reported success with fewer than two acknowledgments.",
          "Could a later read of two replicas miss this write?",
          "In put(), count only the write() calls that return true, once for each replica."
              + " A hint is not an acknowledgment.");

  static final Rule STRICT_WRITE =
      WRITE_QUORUM.when(
          "put() reported a failure although at least two replicas could acknowledge the write.",
          "How many replicas may be unreachable without stopping the store?",
          "In put(), count the write() calls that return true, and succeed with two or"
              + " three.");

  static final Rule WEAK_READ =
      READ_QUORUM.when(
          "get() returned a value although fewer than two replicas responded.",
          "Could the only replica that responded have missed the last write?",
          "In get(), count the read() results that are not empty, and return"
              + " Optional.empty() if there are fewer than two.");

  static final Rule STRICT_READ =
      READ_QUORUM.when(
          "get() failed although at least two replicas were reachable.",
          "Is a replica that has no value the same as a replica that does not respond?",
          "In get(), read all three replicas. Two responses are enough, and Versioned.NONE is a"
              + " response. Return NONE if no response is newer.");

  static final Rule STALE_READ =
      READ_QUORUM.when(
          "get() did not return the newest value that the reachable replicas have.",
          "Do you read all three replicas? Which value wins if two timestamps are equal?",
          "In get(), compare all responses with isNewerThan(), which also breaks ties.");

  static final Rule NOT_REPAIRED =
      READ_REPAIR.when(
          "After get(), a reachable replica does not have the value that get() returned.",
          "Which responses are older than the result, including Versioned.NONE and equal"
              + " timestamps?",
          "In get(), find the newest value first. Then write it to each replica for whose"
              + " response newest.isNewerThan(response) is true.");

  static final Rule NEEDLESS_REPAIR =
      READ_REPAIR.when(
          "get() sent more writes than there were reachable replicas with an older value.",
          "What would every read cost if it also wrote to every replica?",
          "In get(), write once to each replica that responded with an older value."
              + " Deliver hints only in handOff().");

  static final Rule NOT_DELIVERED =
      HINTS.when(
          "After handOff(), a replica that is reachable again still lacks a write that it missed.",
          "Does put() store a hint for each replica and key? Does a hint survive a failed"
              + " delivery?",
          "In put(), store a hint for each failed write(). In handOff(), try every hint, and remove"
              + " it only if write() returns true.");

  static final Rule OLD_HINT =
      HINTS.when(
          "After handOff(), a replica has only the older of two writes that it missed.",
          "Is the write that arrives last always the newest?",
          "In put(), compare the value with the existing hint for that replica and key,"
              + " and keep the newer one.");

  static final Rule BLOCKED_HINT =
      HINTS.when(
          "A reachable replica did not get its hint while another replica was unreachable.",
          "What does handOff() do after a write() that fails?",
          "In handOff(), try every hint, and keep those that fail.");

  static final Rule KEPT_HINT =
      HINTS.when(
          "handOff() sent a write although every missed write had been delivered.",
          "How large does your collection of hints get after a year?",
          "In handOff(), remove a hint as soon as write() returns true.");

  private QuorumRules() {}
}
