/**
 * A client of the gRPC member service, shared by {@code trimaran member} and {@code trimaran up}.
 *
 * <p>A request only records a change in the cluster's member list. The cluster carries the change
 * out automatically, and the client polls the list to show the progress. Interrupting the client
 * therefore never leaves a change half done.
 */
@NullMarked
package dev.trimaran.cli.membership;

import org.jspecify.annotations.NullMarked;
