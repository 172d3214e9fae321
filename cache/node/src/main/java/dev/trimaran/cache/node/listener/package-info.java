/**
 * The network layer of a cache node. A single event loop thread accepts connections, reads and
 * parses requests, executes them, and writes the replies. The requests from one socket read form a
 * <em>burst</em>, and their replies are sent in one write.
 *
 * <pre>
 *   CacheListener  ── accepts ──&gt;  Connection  ── Arguments ──&gt;  RequestHandler
 *                                     ^  Reply, written once per burst     │
 *                                     └────────────────────────────────────┘
 * </pre>
 *
 * <p>The package also protects the process from its clients. It limits the memory of request and
 * reply buffers, stops reading from clients that do not read their replies (backpressure), and
 * disconnects clients that exceed a limit.
 *
 * <p>See {@code docs/internals/cache.md} for details.
 */
@NullMarked
package dev.trimaran.cache.node.listener;

import org.jspecify.annotations.NullMarked;
