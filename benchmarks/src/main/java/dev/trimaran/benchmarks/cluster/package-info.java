/**
 * Starts and stops the key-value clusters under comparison. Each node is a separate process with
 * its own directory, and listens on the loopback interface.
 */
@NullMarked
package dev.trimaran.benchmarks.cluster;

import org.jspecify.annotations.NullMarked;
