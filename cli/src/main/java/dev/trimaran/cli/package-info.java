/**
 * The {@code trimaran} command-line interface (CLI). It manages local clusters and is a client of
 * the key-value store, the cache and the event store. The diagram shows the main subcommands and
 * the protocol or purpose of each.
 *
 * <pre>
 *   Main ── Cli ─┬─ up, down, fault, demo   manage the processes of a local cluster
 *                ├─ kv, status              etcd's API
 *                ├─ cache, ring             the Redis protocol
 *                └─ stream, sub, proj       KurrentDB's protocol
 * </pre>
 *
 * <p>The CLI uses only public protocols, so most subcommands also work with etcd, Redis and
 * KurrentDB. Each invocation starts a new JVM, so startup time matters: only the subcommands named
 * on the command line are instantiated, and large libraries are loaded only when needed. A
 * subcommand writes its result through {@link dev.trimaran.cli.output.Output} and reports a failure
 * by throwing {@link dev.trimaran.client.failure.TrimaranException}. The user documentation is in
 * docs/reference/cli.md.
 */
@NullMarked
package dev.trimaran.cli;

import org.jspecify.annotations.NullMarked;
