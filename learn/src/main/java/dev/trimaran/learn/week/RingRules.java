package dev.trimaran.learn.week;

import dev.trimaran.learn.grader.Rule;

/** The rules of weeks 5 and 6, followed by the mistakes that violate them. */
final class RingRules {

  private static final String PARTITIONING = "Dynamo paper, section 4.2 and figure 2.";

  static final Rule CLOCKWISE =
      new Rule(
          "Clockwise",
          "A key belongs to the first virtual node at or after its position, wrapping around at the"
              + " end of the ring.",
          "Draw the positions on a circle. Which virtual node do you reach first when you walk"
              + " clockwise from the key?",
          "In owner(), you can use a TreeMap to find the next position. What if there is no larger"
              + " position? What if a virtual node has exactly the key's position?",
          PARTITIONING);

  static final Rule SAME_VIEW =
      new Rule(
          "Same Members, Same Ring",
          "Rings with the same members assign keys identically, regardless of the order in which"
              + " members joined and left.",
          "Do two virtual nodes, or a virtual node and the key, have the same position? Which comes first?",
          "Check the search in owner(). In add() and remove(), can one member overwrite or delete"
              + " another member's virtual node at the same position?",
          "The Javadoc of Ring has the rule for equal positions.");

  static final Rule MINIMAL_MOVES =
      new Rule(
          "Minimal Moves",
          "When a member joins, keys move only to that member. When a member leaves, only that"
              + " member's keys move.",
          "Does the owner of a key depend on how many members there are?",
          "remove() must delete all virtual nodes of the member, and no virtual nodes of other"
              + " members.",
          PARTITIONING);

  static final Rule BALANCE =
      new Rule(
          "Balance",
          "With 256 virtual nodes per unit of weight, every member is within 25% of its fair share"
              + " of the keys.",
          "How many positions does each member have on your ring?",
          "In add(), create one virtual node for each number from 0 to virtualNodes() - 1. Each"
              + " number gives a different position.",
          PARTITIONING);

  static final Rule REPLICAS =
      new Rule(
          "Preference List",
          "A key's replicas are distinct members in clockwise order, in different zones where"
              + " possible.",
          "What do you do if the next virtual node belongs to a member or a zone that you have"
              + " already selected?",
          "The Javadoc of replicas() describes two passes around the ring. When does each pass"
              + " end?",
          "Dynamo paper, sections 4.3 and 4.6.");

  static final Rule COPIES =
      new Rule(
          "Copies Follow the Ring",
          "Each new replica receives the key exactly once, from a member that has the key and is"
              + " still in the ring.",
          "Which of the new replicas do not have the key yet? Which of the previous replicas can"
              + " still send the key?",
          "In transfers(), compare the old and new lists of replicas. Remember that the first"
              + " member in the old list may be the member that left.",
          "Dynamo paper, section 4.9.");

  static final Rule KEY_AS_NAME =
      CLOCKWISE.when(
          "Two keys at the same position have different owners.",
          "Does your lookup compare the text of the key with the names of members?",
          "In owner(), use only the key's position. A temporary token needs a name that sorts"
              + " before every member name.");

  static final Rule AT_KEY =
      CLOCKWISE.when(
          "A key at exactly the position of a virtual node does not belong to that node's member.",
          "Does your search mean 'after', or 'at or after'?",
          "In owner(), compare the methods for ceiling and higher in the Javadoc of your"
              + " sorted collection.");

  static final Rule WRAPS =
      CLOCKWISE.when(
          "A key after the largest position does not belong to the member at the smallest position.",
          "Which virtual node comes next if no position is larger than the key's?",
          "In owner(), handle the case that the search finds nothing. Positions can be"
              + " negative, so the ring does not start at 0.");

  static final Rule SIGNED =
      CLOCKWISE.when(
          "A key with a negative or very large position has the wrong owner.",
          "Can your comparison overflow because it subtracts positions? Does it cast them to int,"
              + " or drop their sign?",
          "Use Long.compare() or the natural order of Long. The difference of two"
              + " positions can overflow.");

  static final Rule ALL_POSITIONS =
      CLOCKWISE.when(
          "A member with two virtual nodes does not own the keys just before each of them.",
          "How many positions does add() create for a member with two virtual nodes?",
          "In add(), call positions.ofVirtualNode() for each number from 0 to"
              + " virtualNodes() - 1.");

  static final Rule NOT_REMOVED =
      MINIMAL_MOVES.when(
          "A removed member with a single virtual node still owns keys.",
          "How does remove() recognize the member's name? Two equal names can be different objects.",
          "In remove(), compare names with equals() instead of ==.");

  static final Rule STILL_THERE =
      MINIMAL_MOVES.when(
          "A removed member still owns keys.",
          "How many virtual nodes did the member have, and how many did you delete?",
          "remove() must delete every virtual node of the member.");

  static final Rule REMOVED_OTHER =
      MINIMAL_MOVES.when(
          "After a member was removed, a key does not belong to the next remaining virtual node.",
          "How does remove() decide which virtual nodes to delete?",
          "In remove(), delete only that member's virtual nodes. Compare whole names with equals().");

  static final Rule RESHUFFLED =
      MINIMAL_MOVES.when(
          "When a member joined, keys moved between members that were already in the ring.",
          "Does the owner of a key depend on how many members there are?",
          "owner() may depend only on the positions of the key and of the virtual nodes.");

  static final Rule TIE =
      SAME_VIEW.when(
          "Two virtual nodes share a position, and the smaller member name does not own the key before it.",
          "What does add() do if the position is already in use?",
          "Keep both virtual nodes, and order them by member name.");

  static final Rule TIE_REMOVED =
      SAME_VIEW.when(
          "Two members shared a position. After one of them was removed, the other does not own the"
              + " key before that position.",
          "Did add() keep both virtual nodes? Does remove() delete by position or by" + " member?",
          "A position must be able to hold several members, and remove() must delete only"
              + " the named one.");

  static final Rule REPEATED =
      REPLICAS.when(
          "The same member occurs twice among the replicas.",
          "How many replicas survive if that member crashes?",
          "In replicas(), skip a virtual node whose member you have already selected, in"
              + " both passes.");

  static final Rule TOO_FEW =
      REPLICAS.when(
          "There are too few replicas, although the ring has more members.",
          "Does your walk continue past the largest position? What happens if there are"
              + " fewer zones than replicas?",
          "In replicas(), each pass goes once around the whole ring. The second pass"
              + " selects the members that the first pass skipped.");

  static final Rule TOO_MANY =
      REPLICAS.when(
          "There are more replicas than requested, or than the ring has members.",
          "When does each pass stop?",
          "In replicas(), stop in either pass as soon as you have selected count members.");

  static final Rule WRONG_START =
      REPLICAS.when(
          "The first replica is not the member of the first virtual node at or after the key.",
          "At which virtual node does your walk start, and does your collection keep the"
              + " order of selection?",
          "Start replicas() with the same search as owner(). A HashSet does not keep the"
              + " order of insertion.");

  static final Rule WRONG_ORDER =
      REPLICAS.when(
          "The replicas are not the members that the two passes select, in that order.",
          "Which members does the first pass skip because of their zone? Where does the"
              + " second pass start?",
          "In replicas(), finish the first pass, which takes one member from each zone,"
              + " before you start the second pass at the key. Visit equal positions in the"
              + " order of the names.");

  static final Rule SAME_ZONE =
      REPLICAS.when(
          "Two replicas are in the same zone, although another zone has no replica.",
          "Which replicas are left if that zone loses power?",
          "In the first pass of replicas(), remember the zones that you have selected, and"
              + " skip their other members.");

  static final Rule BAD_SENDER =
      COPIES.when(
          "The sender has left the ring, or does not have the key.",
          "Which of the holders are still members?",
          "In transfers(), choose the sender from holders, and remember that any holder"
              + " may be the member that left.");

  static final Rule NEEDLESS =
      COPIES.when(
          "The key is sent to a member that already has it, gets it twice, or is not a"
              + " replica.",
          "Which members are in replicas(key, count) but not in holders?",
          "In transfers(), return exactly one transfer for each of those members.");

  static final Rule NOT_SENT =
      COPIES.when(
          "A new replica does not receive the key.",
          "Which members are in replicas(key, count) but not in holders?",
          "In transfers(), compute the replicas on the current ring, and return a transfer"
              + " for each one that is not a holder.");

  private RingRules() {}
}
