/**
 * Correlation IDs, causation IDs, trace context and the application's own entries, which are stored
 * in the metadata of events.
 */
@NullMarked
package dev.trimaran.events.toolkit.context;

import org.jspecify.annotations.NullMarked;
