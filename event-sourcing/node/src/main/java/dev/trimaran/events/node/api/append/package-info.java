/**
 * The calls of the Streams service that write: single appends, batches of appends, and deletions.
 */
@NullMarked
package dev.trimaran.events.node.api.append;

import org.jspecify.annotations.NullMarked;
