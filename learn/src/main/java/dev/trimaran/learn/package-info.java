/**
 * The {@code trimaran learn} course: its exercises, their grader and its CLI. The lessons are in
 * {@code docs/learn}.
 *
 * <pre>
 *   raft, ring, gossip, quorum, store, show, views   the interfaces that learners implement
 *   week        the steps of each week
 *   grader      runs a step: rules, seeds, shrinking and the watchdog
 *   simulator   a Raft cluster in virtual time
 *   adapter     extends a learner's Raft to a complete consensus implementation
 *   hunt        puzzles based on planted bugs
 *   finale      runs a learner's Raft in a real server process
 *   project     the learner's project directory
 * </pre>
 *
 * Each week, the learner implements one interface. The grader compiles the class and runs it in
 * virtual time with fixed seeds, so the same code always gets the same verdict, and every failure
 * can be replayed.
 */
@NullMarked
package dev.trimaran.learn;

import org.jspecify.annotations.NullMarked;
