/**
 * {@code trimaran bench}: benchmarks that measure Trimaran and a baseline system in the same run
 * and report the ratio.
 *
 * <p>Results are organized as tables. A <em>row</em> is a workload, a <em>round</em> measures every
 * row once on every system, and a <em>cell</em> is one such measurement. Reports show the median of
 * the rounds. <em>Foreign CPU</em> is the CPU used by unrelated processes during a measurement,
 * which shows whether the machine was quiet enough to trust the result.
 */
@NullMarked
package dev.trimaran.benchmarks;

import org.jspecify.annotations.NullMarked;
