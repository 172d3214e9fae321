/**
 * KurrentDB's gRPC services. They decode client requests, call the node's reader and writer, and
 * return errors in the form that KurrentDB clients expect.
 *
 * <p>{@link dev.trimaran.events.node.api.KurrentApi} assembles the services. An arrow points from a
 * package to the packages that it uses.
 *
 * <pre>
 *   records ──► append ──┐
 *   group ────► read ────┼─► call ──► reply ──► protocol
 *   backup ──────────────┘
 * </pre>
 */
@NullMarked
package dev.trimaran.events.node.api;

import org.jspecify.annotations.NullMarked;
