/** Measures how long a local cluster and a test cluster take to start. */
@NullMarked
package dev.trimaran.benchmarks.startup;

import org.jspecify.annotations.NullMarked;
