/**
 * The {@code trimaran learn} course: its exercises, their grader and its CLI. The lessons are in
 * {@code docs/learn}.
 *
 * <p>The course is divided into weeks. In each week, the learner implements one interface and must
 * pass a series of tests, called <em>steps</em>. The grader compiles the learner's class and runs
 * it in simulated time with fixed random seeds. The same code therefore always gets the same
 * verdict, and every failure can be replayed.
 *
 * <p>The interfaces that learners implement are in the packages {@code raft}, {@code ring}, {@code
 * gossip}, {@code quorum}, {@code store}, {@code show} and {@code views}. The other packages are:
 *
 * <pre>
 *   week        defines the steps of each week
 *   grader      runs a step and explains failures
 *   simulator   simulates a Raft cluster
 *   adapter     extends a learner's Raft to a complete consensus implementation
 *   hunt        provides puzzles in which the learner must find a deliberately planted bug
 *   finale      runs a learner's Raft in a real server process
 *   batch       grades the projects of a whole class
 *   project     manages the learner's project directory
 * </pre>
 */
@NullMarked
package dev.trimaran.learn;

import org.jspecify.annotations.NullMarked;
