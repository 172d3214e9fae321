/**
 * The phases of {@code trimaran bench latency}, which shows how long background work delays the
 * clients of a large store.
 *
 * <pre>
 *   requests  | | | | | | | | | | | | | | | | | | | | | |   on a fixed schedule
 *   phase     [ margin ][ background work     ][ margin ]
 * </pre>
 *
 * <p>The load is an open loop: a request is due at a fixed time, and its latency counts from that
 * time. A closed loop stops sending during a pause, and so counts the pause only once. The classes
 * {@code CacheLatency}, {@code KvLatency} and {@code EventLatency} start the work of each phase,
 * and fail unless the server confirms that it has done the work.
 */
@NullMarked
package dev.trimaran.benchmarks.latency;

import org.jspecify.annotations.NullMarked;
