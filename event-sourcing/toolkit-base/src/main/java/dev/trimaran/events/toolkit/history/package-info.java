/**
 * The requests and results of {@code EventStore.history}, which reads converted events in pages.
 */
@NullMarked
package dev.trimaran.events.toolkit.history;

import org.jspecify.annotations.NullMarked;
