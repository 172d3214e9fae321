/**
 * What all weeks are graded with. A week is a row of steps. A step runs the learner's class in
 * virtual time and ends well, or with the violation of a named rule and the story that led to it.
 * No verdict depends on a clock, but for the watchdog's, which counts processor time.
 */
@NullMarked
package dev.trimaran.learn.grader;

import org.jspecify.annotations.NullMarked;
