/** A lock and a map in the Raft key-value store. */
@NullMarked
package dev.trimaran.examples.locks;

import org.jspecify.annotations.NullMarked;
