/**
 * The overload test, whose only faults are its clients. It fills three small nodes, and then sends
 * waves of requests that together need far more memory than a node has.
 *
 * <p>A wave has one {@code Burst} for each {@code Load}, and all its bursts aim at the same node.
 * Their requests may be rejected, and are only counted. Meanwhile, a {@code CheckedWriter} for each
 * {@code Store} records acknowledged writes, and a {@code NodeMonitor} probes each node.
 */
@NullMarked
package dev.trimaran.chaos.process.overload;

import org.jspecify.annotations.NullMarked;
