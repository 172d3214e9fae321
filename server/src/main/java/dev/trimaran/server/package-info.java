/**
 * The {@code trimaran server} program, which runs the key-value store, the cache and the event
 * store in one process. Each of these three systems is a <em>role</em> that can be enabled
 * separately.
 *
 * <p>{@code Main} resolves the configuration from flags, environment variables and a file. {@code
 * RunningRoles} starts the configured roles and the web dashboard, and connects them to real disks,
 * sockets and clocks. {@code Lifecycle} prints the {@code ready:} lines and shuts the roles down on
 * a signal. The key-value store and the event store share one {@code RaftHost}. In the diagram, an
 * arrow points from a class to a class that it uses.
 *
 * <pre>
 *   Main ──► Lifecycle ──► RunningRoles ─┬─► CacheServer
 *                                        ├─► EventServer ─┬─► RaftHost
 *                                        ├─► KvServer ────┘
 *                                        └─► Dashboard
 * </pre>
 *
 * <p>During shutdown, a store first fails its readiness check and stops accepting calls, so that
 * clients move to other nodes. It then transfers leadership and closes its files.
 *
 * <p>If any role fails, during startup or later, the whole process exits. {@code GuestServer}
 * replaces {@code Main} and {@code Lifecycle} in an embedded member, where a failure stops only the
 * roles. See {@code docs/reference/configuration.md} for the settings.
 */
@NullMarked
package dev.trimaran.server;

import org.jspecify.annotations.NullMarked;
