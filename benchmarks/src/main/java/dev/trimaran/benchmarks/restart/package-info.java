/** Measures how long a node with data takes to restart, and how much memory it uses per key. */
@NullMarked
package dev.trimaran.benchmarks.restart;

import org.jspecify.annotations.NullMarked;
