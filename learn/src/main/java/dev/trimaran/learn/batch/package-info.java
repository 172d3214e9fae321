/**
 * Grades the projects of a whole class for {@code trimaran learn grade}. See {@code
 * docs/learn/teachers.md}.
 *
 * <p>A student's code can loop forever, fill the heap or exit the JVM, so it never runs in the
 * teacher's process. {@link dev.trimaran.learn.batch.Batch} starts a worker process for each
 * project, and the worker appends one line for each step to a file. If the worker stops early, a
 * new worker continues with the next step.
 */
@NullMarked
package dev.trimaran.learn.batch;

import org.jspecify.annotations.NullMarked;
