/**
 * The gRPC protocols of the event store: KurrentDB's and Trimaran's own. The subpackages contain
 * the generated messages and stubs for both servers and clients.
 */
@NullMarked
package dev.trimaran.events.client;

import org.jspecify.annotations.NullMarked;
