/**
 * Runs the servers of a test cluster. This package is internal, and works only in the class loader
 * that holds the servers.
 *
 * <p>A node consists of one server for each system, so that the event store, whose log cannot be
 * cleared, can restart on an empty directory while the other systems keep their connections.
 * Clients reach each server through a relay, whose address the server advertises.
 *
 * <pre>
 *  client --> Relay --> server --- Links ---> servers of the other nodes
 * </pre>
 *
 * <ul>
 *   <li>A kill closes the relay and the links before it aborts the server, so that no reply or
 *       message of the stopping server reaches anyone.
 *   <li>A pause makes the relay hold all bytes, and blocks each thread that sends to a peer.
 *   <li>Faults on single requests are injected by {@code RedisConnection} in the relay, and by
 *       {@code GrpcFaults} in front of the gRPC services.
 * </ul>
 */
@NullMarked
package dev.trimaran.testcluster.engine;

import org.jspecify.annotations.NullMarked;
