/**
 * The network layer of a cache node. A single event loop thread accepts connections, reads and
 * parses requests, executes them, and writes the replies. The requests from one socket read form a
 * <em>burst</em>, and their replies are sent in one write.
 *
 * <p>{@code CacheListener} accepts clients and creates a {@code Connection} for each. The
 * connection parses requests and passes them to a {@code RequestHandler}, which executes them:
 *
 * <pre>{@code
 * client --bytes--> Connection --parsed requests--> RequestHandler
 * client <--bytes-- Connection <------replies------ RequestHandler
 * }</pre>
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
