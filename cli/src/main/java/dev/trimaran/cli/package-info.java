/**
 * The {@code trimaran} command-line interface (CLI), which manages local clusters and is a client
 * of all three systems.
 *
 * <pre>
 *   Main ── Cli ─┬─ cluster, demo        start, stop and inject faults into local processes
 *                ├─ kv, status           etcd's API
 *                ├─ cache, ring          the Redis protocol
 *                └─ stream, projection   KurrentDB's protocol
 * </pre>
 *
 * <p>The CLI uses only public protocols, so most subcommands also work with etcd, Redis and
 * KurrentDB. Each invocation starts a new JVM, so startup time matters: only the subcommands named
 * on the command line are instantiated, and large libraries are loaded only when needed. A
 * subcommand writes its result through {@link dev.trimaran.cli.output.Output} and reports a failure
 * by throwing {@link dev.trimaran.cli.model.CliError}. The user documentation is in
 * docs/reference/cli.md.
 */
@NullMarked
package dev.trimaran.cli;

import org.jspecify.annotations.NullMarked;
