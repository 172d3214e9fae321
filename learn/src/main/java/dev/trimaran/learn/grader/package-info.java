/**
 * The grader that all weeks share. A week is a sequence of steps. Each step runs the learner's
 * class in virtual time. A step that fails reports the violated rule, together with a
 * <em>story</em>: a readable trace of the events that led to the violation.
 *
 * <pre>
 *   Step ──► Grader ──► Attempt ──► the learner's class
 *               └──► Verdict: Passed, or Failed with a Rule and a Story
 * </pre>
 *
 * Verdicts do not depend on a real clock. The only exception is the watchdog for endless loops,
 * which measures CPU time. See {@code docs/learn/README.md}.
 */
@NullMarked
package dev.trimaran.learn.grader;

import org.jspecify.annotations.NullMarked;
