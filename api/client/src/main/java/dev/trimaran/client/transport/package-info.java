/**
 * Code that the protocols share: gRPC channels, HTTP requests, TLS, and the diagnosis of failed
 * connections.
 */
@NullMarked
package dev.trimaran.client.transport;

import org.jspecify.annotations.NullMarked;
