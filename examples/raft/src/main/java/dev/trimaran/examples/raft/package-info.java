/** A narrated tour of leader election and log replication. */
@NullMarked
package dev.trimaran.examples.raft;

import org.jspecify.annotations.NullMarked;
