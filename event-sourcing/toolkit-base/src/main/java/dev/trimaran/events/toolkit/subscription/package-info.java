/**
 * Catch-up subscriptions. {@link dev.trimaran.events.toolkit.subscription.Subscription} returns
 * historical and live events as a single sequence.
 */
@NullMarked
package dev.trimaran.events.toolkit.subscription;

import org.jspecify.annotations.NullMarked;
