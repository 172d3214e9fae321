/**
 * A right solution of each exercise. They are tests of the grader, and no learner's project gets
 * them. Wrong solutions are made of them by small edits.
 */
@NullMarked
package dev.trimaran.learn.solutions;

import org.jspecify.annotations.NullMarked;
