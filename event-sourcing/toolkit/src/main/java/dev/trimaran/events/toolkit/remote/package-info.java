/**
 * The gRPC client for the event log of a cluster: {@link
 * dev.trimaran.events.toolkit.remote.RemoteEventLog}.
 *
 * <p>{@code RemoteEventLog} sends its requests through {@code RetryingCalls}, which retries a
 * failed request if {@code Failure} classifies the error as retryable. {@code NodeChannels} holds
 * the connections. It uses one node until that node fails, and then moves to the next node.
 *
 * <p>See {@code docs/internals/toolkit.md} for details.
 */
@NullMarked
package dev.trimaran.events.toolkit.remote;

import org.jspecify.annotations.NullMarked;
