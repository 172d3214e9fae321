/**
 * Converts IDs, positions, revisions, events and errors between KurrentDB's messages and the event
 * store's types.
 */
@NullMarked
package dev.trimaran.events.node.api.protocol;

import org.jspecify.annotations.NullMarked;
