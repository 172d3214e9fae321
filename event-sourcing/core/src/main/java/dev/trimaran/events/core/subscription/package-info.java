/**
 * The pure logic of catch-up subscriptions, which determines the events that a subscriber receives
 * and their order. The caller reads the pages and passes them in.
 */
@NullMarked
package dev.trimaran.events.core.subscription;

import org.jspecify.annotations.NullMarked;
