/**
 * The learning path: {@code trimaran learn}. The lessons are under {@code docs/learn}.
 *
 * <pre>
 *   raft, ring, gossip, quorum, store, show, views   what learners implement
 *   week        the steps of each week
 *   grader      runs a step; rules, seeds, shrinking, the watchdog
 *   simulator   a Raft cluster in virtual time
 *   adapter     makes a whole consensus of a learner's Raft
 *   hunt        planted bugs as puzzles
 *   finale      real processes
 *   project     the learner's directory
 * </pre>
 */
@NullMarked
package dev.trimaran.learn;

import org.jspecify.annotations.NullMarked;
