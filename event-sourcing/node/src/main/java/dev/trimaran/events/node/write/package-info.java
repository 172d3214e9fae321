/**
 * The write path from a request to the log. It is a chain of writers, each of which adds one
 * feature, such as restoring soft-deleted streams, detecting retried appends, or proposing to Raft.
 */
@NullMarked
package dev.trimaran.events.node.write;

import org.jspecify.annotations.NullMarked;
