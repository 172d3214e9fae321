/**
 * A lightweight gRPC load generator with one event loop, hand-encoded frames and no stream objects.
 * The generator shares the machine with the servers, so any CPU that it uses is unavailable to
 * them. Its cost is the same for every system.
 *
 * <pre>{@code
 * Workload --request bytes--> Http2Connection --frames--> server
 * LoadRun <--latency-- Http2Connection <--frames-- server
 * }</pre>
 */
@NullMarked
package dev.trimaran.benchmarks.load;

import org.jspecify.annotations.NullMarked;
