/**
 * Measures the throughput of the event sourcing toolkit's projections, compared with a loop that
 * commits each event separately.
 */
@NullMarked
package dev.trimaran.benchmarks.projections;

import org.jspecify.annotations.NullMarked;
