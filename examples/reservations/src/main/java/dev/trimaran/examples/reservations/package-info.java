/** A replicated service with timers, retries and a subscriber. */
@NullMarked
package dev.trimaran.examples.reservations;

import org.jspecify.annotations.NullMarked;
