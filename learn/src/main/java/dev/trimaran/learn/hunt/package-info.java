/**
 * Bug hunts, which are puzzles for learners. Each puzzle runs Trimaran's Raft implementation in a
 * scripted scenario, with one bug deliberately enabled. The learner reads the trace and finds the
 * first rule violation.
 */
@NullMarked
package dev.trimaran.learn.hunt;

import org.jspecify.annotations.NullMarked;
