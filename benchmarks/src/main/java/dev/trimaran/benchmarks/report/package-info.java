/** Summarizes the measurements of several rounds for a result table. */
@NullMarked
package dev.trimaran.benchmarks.report;

import org.jspecify.annotations.NullMarked;
