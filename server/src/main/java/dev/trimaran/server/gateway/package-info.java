/** Serves etcd's gRPC API as JSON over HTTP. */
@NullMarked
package dev.trimaran.server.gateway;

import org.jspecify.annotations.NullMarked;
