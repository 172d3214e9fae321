/**
 * Connections to a Trimaran cluster. Settings are immutable values, and each protocol's connection
 * converts its failures to one sealed exception type.
 *
 * <pre>
 *   URI and credentials file ─┐                  ┌─ KvConnection ────┐
 *                             ├─ ClusterConfig ──┼─ CacheConnection ─┼─ TrimaranException
 *   cluster directory ────────┘                  └─ EventConnection ─┘
 * </pre>
 *
 * <p>A connection tries each node in turn, and repeats a write only if it certainly had no effect.
 * To outlast an outage, run idempotent work with {@link dev.trimaran.client.retry.Retry}.
 */
@NullMarked
package dev.trimaran.client;

import org.jspecify.annotations.NullMarked;
