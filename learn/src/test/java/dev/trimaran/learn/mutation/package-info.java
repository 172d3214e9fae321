/**
 * Mutation testing of the grader: each reference solution is changed in one place at a time, and
 * the grader must reject every change that is not known to be harmless.
 */
@NullMarked
package dev.trimaran.learn.mutation;

import org.jspecify.annotations.NullMarked;
