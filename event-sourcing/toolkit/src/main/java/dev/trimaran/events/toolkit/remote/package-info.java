/**
 * The gRPC client for the event log of a cluster: {@link
 * dev.trimaran.events.toolkit.remote.RemoteEventLog}.
 *
 * <pre>
 *   RemoteEventLog -> RetryingCalls -> NodeChannels: uses one node until it fails, then the next
 *                       |
 *                       +-> Failure: classifies an error as permanent or retryable
 * </pre>
 *
 * <p>See {@code docs/internals/toolkit.md} for details.
 */
@NullMarked
package dev.trimaran.events.toolkit.remote;

import org.jspecify.annotations.NullMarked;
