package dev.trimaran.learn.week;

import dev.trimaran.learn.grader.Rule;

/** The rules of week 7, followed by the mistakes that violate them. */
final class GossipRules {

  static final Rule NEWER_WINS =
      new Rule(
          "Newer Rumour Wins",
          "The rumour with the higher incarnation wins. For equal incarnations, DEAD overrides"
              + " SUSPECT, and SUSPECT overrides ALIVE.",
          "An old ALIVE rumour may arrive after a newer SUSPECT rumour. How can you tell that the"
              + " ALIVE rumour is outdated?",
          "Write one method that chooses between two rumours, and use it for every update.",
          "SWIM paper, section 4.2, the order of preference.");

  static final Rule REFUTE =
      new Rule(
          "Refutation",
          "A member refutes a rumour of its own failure by increasing its incarnation. No member"
              + " may increase the incarnation of another member.",
          "This member has heard a rumour that it has failed. Which rumour could it send to"
              + " override that one?",
          "In onMessage(), handle a rumour about node.self() as a special case.",
          "SWIM paper, section 4.2, incarnation numbers.");

  static final Rule NO_FALSE_DEATH =
      new Rule(
          "No False Death",
          "A live member must not be declared dead because of a lost message or a short pause.",
          "How long was the member suspected? Did the member have time to learn of the suspicion"
              + " and refute it?",
          "In onPeriod(), wait for node.suspicionPeriods() periods before you declare a member"
              + " dead. Count from the start of the current suspicion, not an earlier one.",
          "SWIM paper, section 4.2.");

  static final Rule LOAD =
      new Rule(
          "Constant Load",
          "A member sends only a few messages per period, regardless of the size of the group.",
          "How many members must one member ping in each period? When does it need to ask other"
              + " members to relay a ping?",
          "onPeriod() should ping one member. onAckTimeout() should ask up to three members to"
              + " relay the ping, and only if no ack has arrived.",
          "SWIM paper, section 3.1.");

  static final Rule PROBES =
      new Rule(
          "Probe Path",
          "The target answers a ping with an ack. A relay forwards a ping request as a ping, and"
              + " forwards the ack to the prober.",
          "For this message, is your member the prober (which started the probe), the target, or a"
              + " relay between the two?",
          "Compare onMessage() with the diagram in the Javadoc of Probe, which shows all four"
              + " messages.",
          "SWIM paper, section 3.1 and figure 1.");

  static final Rule INDIRECT =
      new Rule(
          "Second Opinion",
          "A member must not be suspected while other members can reach it.",
          "Your ping got no ack. Did the target fail, or only your link to the target? Which"
              + " members could find out?",
          "In onAckTimeout(), send a PING_REQUEST to other members. Suspect the target only if the"
              + " period ends without an ack.",
          "SWIM paper, section 3.1.");

  static final Rule TRUTH =
      new Rule(
          "All Learn the Truth",
          "Once the faults stop, every member soon knows which members are alive and which are"
              + " dead.",
          "Which member still has a wrong belief? Which message could correct it, and who would"
              + " send that message?",
          "In onPeriod(), check which members you suspect and which you declare dead. Do you ever"
              + " ping a member that you believe to be dead?",
          "SWIM paper, sections 4.1 and 4.3. The lesson covers members that were wrongly declared"
              + " dead.");

  static final Rule DETECTION =
      new Rule(
          "Missing Ack",
          "A member suspects the target of its probe if, and only if, that probe is not"
              + " acknowledged.",
          "How does onPeriod() know whether the previous probe was acknowledged?",
          "Store the target and the sequence number when you send a ping, and clear them"
              + " when the matching ack arrives.",
          "SWIM paper, section 3.1.");

  static final Rule DIRECT_ACK =
      PROBES.when(
          "A ping is not answered with exactly one matching ack.",
          "Which three fields must the ack copy from the ping?",
          "In onMessage(), answer a PING with an ACK that has the same prober, target and"
              + " sequence number.");

  static final Rule ACK_TO_RELAY =
      PROBES.when(
          "A relayed ping is not answered with exactly one matching ack to the relay.",
          "The prober asked a relay because its own link to you may be broken. Which way"
              + " must the ack go?",
          "In onMessage(), send the ACK to the sender of the PING, which may not be"
              + " probe.prober().");

  static final Rule FORWARD_PING =
      PROBES.when(
          "A ping request is not forwarded as exactly one matching ping to the target.",
          "Which member is to be tested, and which member wants the answer?",
          "In onMessage(), turn a PING_REQUEST into a PING to probe.target(). Keep the"
              + " prober and the sequence number.");

  static final Rule FORWARD_ACK =
      PROBES.when(
          "The target's ack is not forwarded as exactly one matching ack to the prober.",
          "How can you tell whether an ack answers your own probe?",
          "In onMessage(), forward an ACK to probe.prober() unless you are the prober.");

  static final Rule OWN_PING =
      PROBES.when(
          "onPeriod() does not start a probe correctly.",
          "Who is the prober of a new probe, and who is its target?",
          "In onPeriod(), send a PING to one peer, with node.self() as the prober and that"
              + " peer as the target.");

  static final Rule INITIAL =
      NEWER_WINS.when(
          "A new member does not consider every member alive with incarnation 0.",
          "What does about() return before any message has arrived?",
          "In the constructor, store a rumour for node.self() and for each peer.");

  static final Rule NEWER_IGNORED =
      NEWER_WINS.when(
          "After a newer rumour arrived, the belief is not that rumour.",
          "Which do you compare first, the incarnation or the health?",
          "In onMessage(), merge each of probe.rumours(). A higher incarnation wins"
              + " whatever its health, even over DEAD.");

  static final Rule OLDER_ADOPTED =
      NEWER_WINS.when(
          "A belief went back to an older rumour, or was changed by a rumour that was not newer.",
          "Messages can arrive late. How can you tell that a rumour is outdated?",
          "Use one comparison for every update, including your own suspicions. Those keep"
              + " the member's current incarnation.");

  static final Rule NOT_REFUTED =
      REFUTE.when(
          "A member believes in its own failure, or did not raise its incarnation to refute a rumour of it.",
          "Which rumour would win over the one that you received?",
          "When you merge a rumour about node.self(), store ALIVE with a higher"
              + " incarnation instead.");

  static final Rule NOT_SPREAD =
      REFUTE.when(
          "The ack does not carry the refutation.",
          "Do you send the ack before or after you merge the rumours of the ping?",
          "In onMessage(), merge first. Then send your beliefs, including the one about"
              + " yourself.");

  static final Rule REFUTED_TWICE =
      REFUTE.when(
          "A rumour that was already refuted changed the member's belief about itself.",
          "Is the rumour newer than your current belief about yourself?",
          "Refute only a rumour that would otherwise win.");

  static final Rule FOREIGN_INCARNATION =
      REFUTE.when(
          "A belief about another member has an incarnation that this other member has not reached.",
          "Could the other member's refutation still win over this rumour?",
          "When you suspect a member or declare it dead, keep its incarnation and change"
              + " only the health.");

  static final Rule ACK_IGNORED =
      DETECTION.when(
          "A member is not considered alive, although every ping was acknowledged.",
          "What changes in your state when the ack arrives?",
          "In onMessage(), recognize the ACK of your current probe. onPeriod() may suspect only the"
              + " target of an unanswered probe.");

  static final Rule NEVER_SUSPECTS =
      DETECTION.when(
          "No member is suspected, although no ping has been acknowledged for many periods.",
          "What does onPeriod() do if the previous ping is still unanswered?",
          "In onPeriod(), store a SUSPECT rumour about the previous target before you"
              + " choose the next one.");

  static final Rule OLD_ACK =
      DETECTION.when(
          "Acks of earlier probes delayed the suspicion of a member that did not answer.",
          "An ack can be delayed for several periods. What does it prove about the current"
              + " target now?",
          "Give each probe a new sequence number, and in onMessage() compare it with the"
              + " number in the ACK.");

  static final Rule FOREIGN_ACK =
      DETECTION.when(
          "Acks of other members' probes delayed the suspicion of a member that did not answer.",
          "Can two probers use the same sequence number?",
          "In onMessage(), count an ACK only if probe.prober() is node.self().");

  static final Rule WRONG_REQUEST =
      PROBES.when(
          "A relay is sent a message other than a ping request.",
          "Which kind of message makes its receiver ping the target for you?",
          "In onAckTimeout(), send a PING_REQUEST with the target and sequence number of"
              + " your current probe.");

  static final Rule TARGET_AS_RELAY =
      PROBES.when(
          "The target of a probe was chosen as a relay, and tried to ping itself.",
          "Which member of node.peers() cannot help you to reach the target?",
          "In onAckTimeout(), leave out the target when you choose the relays.");

  static final Rule NEEDLESS_RELAYS =
      LOAD.when(
          "Relays were asked although the target had already answered.",
          "What can a relay add after the ack has arrived?",
          "In onAckTimeout(), send nothing if the current probe is acknowledged.");

  static final Rule MANY_RELAYS =
      LOAD.when(
          "Too many relays are asked for one probe.",
          "How many messages would one crash cause in a group of 1,000?",
          "In onAckTimeout(), ask a fixed number of relays, such as three.");

  static final Rule EARLY_DEATH =
      NO_FALSE_DEATH.when(
          "A member was declared dead before it had been suspected for suspicionPeriods()"
              + " periods.",
          "In which period did the suspicion start, and how do you count the periods" + " since?",
          "A missing ack leads to SUSPECT only. Record the period in which you adopt a"
              + " SUSPECT rumour, whether your own or another member's, and wait for"
              + " node.suspicionPeriods() periods.");

  static final Rule OLD_TIMER =
      NO_FALSE_DEATH.when(
          "A member was declared dead before its second suspicion had lasted suspicionPeriods() periods.",
          "A higher incarnation shows that the member was alive after the first suspicion."
              + " When did the new suspicion start?",
          "Restart the timer whenever you adopt a SUSPECT rumour with a higher" + " incarnation.");

  static final Rule TIMER_NOT_STOPPED =
      NO_FALSE_DEATH.when(
          "A member that refuted a suspicion and answered every ping is not considered alive.",
          "Is the member still a suspect when its timer expires?",
          "In onPeriod(), declare a member dead only if its current health is SUSPECT.");

  static final Rule NEVER_DEAD =
      TRUTH.when(
          "A member that stopped responding long ago is suspected, but not declared dead.",
          "Does your timer run? Does it restart each time that you hear the same rumour"
              + " again?",
          "In onPeriod(), check every suspect, including those that other members"
              + " reported. Restart a timer only when the belief changes.");

  static final Rule UNNOTICED =
      TRUTH.when(
          "A member was still considered alive after it had stopped responding.",
          "Does every member get pinged sooner or later, and do your messages carry your"
              + " suspicions?",
          "In onPeriod(), choose the target from all peers, and suspect it if the period"
              + " ends without an ack.");

  static final Rule NEVER_BACK =
      TRUTH.when(
          "A live member is still considered suspect or dead.",
          "The member can refute the rumour only if it hears it. Who still sends messages"
              + " to that member?",
          "In onPeriod(), also ping members that you suspect or believe to be dead. Send the rumours"
              + " about them, and pass on their refutations.");

  private GossipRules() {}
}
