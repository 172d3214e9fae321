/** Tests of subscriptions, with random page sizes. */
@NullMarked
package dev.trimaran.events.core.subscription;

import org.jspecify.annotations.NullMarked;
