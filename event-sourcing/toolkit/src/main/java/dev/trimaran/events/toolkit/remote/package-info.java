/**
 * The gRPC client for the event log of a cluster: {@link
 * dev.trimaran.events.toolkit.remote.RemoteEventLog}.
 *
 * <p>{@code RemoteEventLog} sends its requests through {@code RetryingCalls}, which sets the
 * timeouts and converts failures to the toolkit's exceptions. {@code NodeChannels} holds the
 * connections, and {@code HighWaterMark} detects a store that has lost events. Failover and retries
 * are implemented in {@code dev.trimaran.events.client.failover}.
 *
 * <p>See {@code docs/internals/toolkit.md} for details.
 */
@NullMarked
package dev.trimaran.events.toolkit.remote;

import org.jspecify.annotations.NullMarked;
