/**
 * Follows a membership change until it is complete.
 *
 * <p>A request only records a change in the cluster's member list. The cluster carries the change
 * out automatically, and the client polls the list to show the progress. Interrupting the client
 * therefore never leaves a change half done.
 */
@NullMarked
package dev.trimaran.operations.member;

import org.jspecify.annotations.NullMarked;
