/**
 * HyperLogLog, which estimates the number of distinct elements using at most 12 KiB of memory, with
 * a standard error of 0.81% (Flajolet et al. 2007; Heule et al. 2013; the estimator is from Ertl,
 * arXiv 1702.01284). A HyperLogLog is stored as a string. The format is identical to Redis's, so
 * values can be exchanged with a Redis server:
 *
 * <pre>
 * header: "HYLL" | encoding (0 dense, 1 sparse) | 3 zero bytes | cached cardinality
 *         The cardinality is 8 bytes, little-endian. Its highest bit marks it as stale.
 * dense:  16,384 registers of 6 bits
 * sparse: 00llllll            l + 1 registers are 0
 *         01llllll llllllll   l + 1 registers are 0
 *         1vvvvvll            l + 1 registers are v + 1
 * </pre>
 */
@NullMarked
package dev.trimaran.cache.core.hyperloglog;

import org.jspecify.annotations.NullMarked;
