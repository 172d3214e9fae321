/**
 * Starts and stops the key-value clusters under comparison. Each node runs on loopback with its own
 * process and directory.
 */
@NullMarked
package dev.trimaran.benchmarks.cluster;

import org.jspecify.annotations.NullMarked;
