/**
 * The grader, which tests a learner's solution for any week of the course.
 *
 * <p>A week consists of a sequence of tests, each of which is a {@code Step}. {@code Grader} runs a
 * step against the learner's class in simulated time and returns a {@code Verdict}. The verdict for
 * a failed step names the {@code Rule} that was violated. It also contains a {@code Story}, which
 * is a readable trace of the events that led to the violation.
 *
 * <p>Verdicts do not depend on a real clock. The only exception is the watchdog for endless loops,
 * which measures CPU time. See {@code docs/learn/README.md}.
 */
@NullMarked
package dev.trimaran.learn.grader;

import org.jspecify.annotations.NullMarked;
