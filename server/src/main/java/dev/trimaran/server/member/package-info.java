/** The gRPC service that lists and changes the members of a cluster, and its authorization. */
@NullMarked
package dev.trimaran.server.member;

import org.jspecify.annotations.NullMarked;
