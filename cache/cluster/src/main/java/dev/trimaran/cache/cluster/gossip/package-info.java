/**
 * Detects which nodes are alive, using SWIM (Das, Gupta and Motivala, DSN 2002) with the Lifeguard
 * extensions (Dadgar, Phillips and Currey, 2018). Gossip only reports health. It makes no
 * decisions, and the ownership table defines who is a member.
 *
 * <pre>
 *   prober --ping--> target --ack--> prober        once a second, one member after another
 *      |  no ack
 *      +--ping request--> 3 relays --ping--> target       a relay returns an ack or a nack
 *      |  still no ack
 *      v
 *   ALIVE(i) ------> SUSPECT(i) ------timeout------> DEAD(i)
 *                        |                              |
 *                        +--------> ALIVE(i+1) &lt;--------+    the member learns of it and refutes
 * </pre>
 *
 * <p>Each member probes one other member at a time, so its load does not grow with the cluster. The
 * results spread as <i>rumors</i>, which are piggybacked on all messages a limited number of times.
 * Each rumor carries the member's <i>incarnation number</i> i, which only that member increases. A
 * higher incarnation number wins, and for equal numbers the worse health wins, so rumors may arrive
 * in any order. An occasional full exchange of state between two members, the <i>push-pull</i>,
 * repairs anything that the rumors have missed.
 *
 * <p>Members are identified by their <i>run ID</i>, which the ownership table assigns each time a
 * process starts. SWIM's incarnation number is a separate counter within one such run.
 *
 * <p>Lifeguard lets a member consider that it may itself be the faulty one. The member probes more
 * slowly when relays do not answer or when others suspect it (local health). A suspicion has a long
 * timeout until other members confirm it. Every message to a suspect includes the suspicion, so
 * that the suspect can refute it early (the buddy system).
 *
 * <p>Unlike in the papers, a dead member stays listed and may come back. That requires three more
 * rules:
 *
 * <ol>
 *   <li>Timers count only the time during which this member was running. Otherwise a member that
 *       was paused would accuse healthy members when it resumes.
 *   <li>Members keep pinging dead members. Otherwise the two sides of a network partition would
 *       never find each other again.
 *   <li>Accusations by a dead member are ignored, and a member that learns that it was declared
 *       dead checks its own accusations before it repeats them. Otherwise a member that was
 *       isolated would spread its belief that everyone else is dead.
 * </ol>
 *
 * <p>See also docs/internals/cache-cluster.md.
 */
@NullMarked
package dev.trimaran.cache.cluster.gossip;

import org.jspecify.annotations.NullMarked;
