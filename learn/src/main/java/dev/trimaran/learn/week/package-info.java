/**
 * The graded tests (steps) for all twelve weeks of the course, and the small simulators that weeks
 * 5 to 12 use. Learners are welcome to read the tests, which specify the required behavior but not
 * how to implement it.
 */
@NullMarked
package dev.trimaran.learn.week;

import org.jspecify.annotations.NullMarked;
