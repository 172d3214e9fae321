/**
 * The health probes of the key-value store and the event store, and the probes that a node answers
 * while it starts.
 */
@NullMarked
package dev.trimaran.server.probe;

import org.jspecify.annotations.NullMarked;
