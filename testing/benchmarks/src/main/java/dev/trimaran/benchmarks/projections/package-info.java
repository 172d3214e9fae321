/**
 * Measures the throughput of projections, which build SQL tables from events. The baseline for
 * comparison is a simple loop that commits each event separately.
 */
@NullMarked
package dev.trimaran.benchmarks.projections;

import org.jspecify.annotations.NullMarked;
