/**
 * Finds out which members are alive: SWIM (Das, Gupta and Motivala, DSN 2002) with Lifeguard
 * (Dadgar, Phillips and Currey, 2018). It reports and decides nothing, and the ownership table says
 * who is a member.
 *
 * <pre>
 *   prober --ping--> target --ack--> prober        each second, one member after the other
 *      |  no ack
 *      +--ping request--> 3 relays --ping--> target       a relay returns an ack or a nack
 *      |  still no ack
 *      v
 *   ALIVE(i) ------> SUSPECT(i) ---time runs out---> DEAD(i)
 *                        |                              |
 *                        +--------> ALIVE(i+1) &lt;--------+    the member hears of it and refutes
 * </pre>
 *
 * <p>Each member probes one other at a time, so its load does not grow with the cluster. What it
 * finds travels as a <i>rumour</i> on all messages, a limited number of times. Only the member
 * itself raises its <i>incarnation</i> i. A higher incarnation wins, and within one the worse
 * health wins, so rumours may come in any order. A rare exchange of all that two members know, the
 * <i>push-pull</i>, mends what the rumours have missed.
 *
 * <p>Lifeguard lets a member consider that the fault may be its own. It probes more slowly when
 * relays do not answer or others suspect it (local health). A suspicion lasts long until others
 * confirm it. Each message to a suspect names the suspicion (the buddy system).
 *
 * <p>Three rules come from neither paper. Here a dead member stays listed, and may return:
 *
 * <ul>
 *   <li>Timers count only the time in which this member ran, so its own pause accuses nobody.
 *   <li>Members go on pinging the dead, so both sides of a healed cut find each other.
 *   <li>A member that was cut off holds healthy ones to be dead. Nobody believes the accusations of
 *       a dead member, and one that hears of its own death checks them before it repeats them.
 * </ul>
 *
 * <p>More in docs/internals/cache-cluster.md.
 */
@NullMarked
package dev.trimaran.cache.cluster.gossip;

import org.jspecify.annotations.NullMarked;
