/**
 * Calls the store's gRPC services without gRPC's transport, which costs a cold JVM more than the
 * request does.
 *
 * <pre>
 * the member's own client --> DirectCalls  --+
 *                                            +--> PlainCalls --> permissions, limits, services
 * socket ------------------> FrameHandler ---+
 * </pre>
 *
 * <p>The services, their interceptors and the metrics are those of the gRPC server.
 */
@NullMarked
package dev.trimaran.server.plain;

import org.jspecify.annotations.NullMarked;
