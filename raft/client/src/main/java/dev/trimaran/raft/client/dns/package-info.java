/**
 * Name resolution for gRPC. The two protocol clients share no module that has gRPC, so each has
 * this package.
 */
@NullMarked
package dev.trimaran.raft.client.dns;

import org.jspecify.annotations.NullMarked;
