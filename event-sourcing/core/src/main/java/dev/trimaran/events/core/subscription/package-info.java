/**
 * The pure logic of catch-up subscriptions. It decides which events a subscriber receives and in
 * what order. This package performs no I/O: the caller reads pages of events and passes them in.
 */
@NullMarked
package dev.trimaran.events.core.subscription;

import org.jspecify.annotations.NullMarked;
