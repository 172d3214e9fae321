/**
 * Converts an application's records to stored events and back. This covers event type names, JSON,
 * metadata, and upcasting (converting old events to their current version). The entry point is
 * {@link dev.trimaran.events.toolkit.serialization.JsonEvents}.
 */
@NullMarked
package dev.trimaran.events.toolkit.serialization;

import org.jspecify.annotations.NullMarked;
