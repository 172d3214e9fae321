/**
 * A lightweight gRPC load generator. It shares the machine with the servers, so any CPU time that
 * it uses is unavailable to them. To keep its cost low, it runs on one event loop and encodes
 * HTTP/2 frames itself instead of using a gRPC library. Its cost is the same for every system.
 *
 * <p>A {@code Workload} encodes the requests, an {@code Http2Connection} sends them and receives
 * the responses, and a {@code LoadRun} records the latencies:
 *
 * <pre>{@code
 * Workload --request bytes--> Http2Connection --frames--> server
 * LoadRun <--latency-- Http2Connection <--frames-- server
 * }</pre>
 */
@NullMarked
package dev.trimaran.benchmarks.load;

import org.jspecify.annotations.NullMarked;
