/**
 * Checks whether a history of key-value operations is linearizable. This package adapts the
 * histories and specifications of the chaos tests to the generic checker in {@link
 * dev.trimaran.linearizability}, and explains violations in terms of keys, values and revisions.
 */
@NullMarked
package dev.trimaran.chaos.linearizability;

import org.jspecify.annotations.NullMarked;
