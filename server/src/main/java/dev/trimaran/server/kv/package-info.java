/**
 * Runs the key-value store within a server process. Its components start in this order: state
 * machine, Raft group, gRPC services, client ports.
 */
@NullMarked
package dev.trimaran.server.kv;

import org.jspecify.annotations.NullMarked;
