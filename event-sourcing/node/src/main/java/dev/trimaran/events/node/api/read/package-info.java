/**
 * Reads and catch-up subscriptions, of ordinary streams, of {@code $all}, and of the streams of
 * system projections.
 */
@NullMarked
package dev.trimaran.events.node.api.read;

import org.jspecify.annotations.NullMarked;
