/**
 * HyperLogLog, which estimates the number of distinct elements using at most 12 KiB of memory, with
 * a standard error of 0.81% (Flajolet et al. 2007; Heule et al. 2013; the estimator is from Ertl,
 * arXiv 1702.01284).
 *
 * <p>A HyperLogLog consists of 16,384 small counters called registers, and is stored as a string.
 * The format is identical to Redis's, so values can be exchanged with a Redis server. The string
 * starts with a header. The registers follow, either in the dense encoding or in the sparse
 * encoding, which is a sequence of runs of equal registers:
 *
 * <pre>
 * header: "HYLL" | encoding (0 dense, 1 sparse) | 3 zero bytes | cached cardinality
 *         The cardinality is 8 bytes, little-endian. If its highest bit is set, it is stale.
 * dense:  16,384 registers of 6 bits
 * sparse: 00nnnnnn            a run of n + 1 registers with the value 0
 *         01nnnnnn nnnnnnnn   a run of n + 1 registers with the value 0
 *         1vvvvvnn            a run of n + 1 registers with the value v + 1
 * </pre>
 */
@NullMarked
package dev.trimaran.cache.core.commands.hyperloglog;

import org.jspecify.annotations.NullMarked;
