/**
 * The {@code trimaran server} program, which runs the key-value store, the cache and the event
 * store in one process.
 *
 * <pre>
 *   Main ──► config ──► Lifecycle ──► RunningRoles ─┬─► CacheServer
 *                                                   ├─► EventServer ─┬─► RaftHost
 *                                                   ├─► KvServer ────┘
 *                                                   └─► Dashboard
 * </pre>
 *
 * {@code Main} resolves the configuration from flags, environment variables and a file. {@code
 * RunningRoles} starts the configured roles, either all of them or none, and connects them to real
 * disks, sockets and clocks. {@code Lifecycle} prints the {@code ready:} lines and shuts the roles
 * down on a signal. If a role fails, the whole process exits. No other module depends on this one.
 * See {@code docs/reference/configuration.md} for the settings.
 */
@NullMarked
package dev.trimaran.server;

import org.jspecify.annotations.NullMarked;
