/** Binds the gRPC and metrics ports of a role, and drains them during shutdown. */
@NullMarked
package dev.trimaran.server.port;

import org.jspecify.annotations.NullMarked;
