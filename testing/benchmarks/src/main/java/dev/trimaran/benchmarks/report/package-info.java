/** The result model of all benchmarks, and its presentation as tables, JSON and a chart. */
@NullMarked
package dev.trimaran.benchmarks.report;

import org.jspecify.annotations.NullMarked;
