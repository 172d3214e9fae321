/** Measures how long {@code trimaran up} takes to start a local cluster. */
@NullMarked
package dev.trimaran.benchmarks.startup;

import org.jspecify.annotations.NullMarked;
