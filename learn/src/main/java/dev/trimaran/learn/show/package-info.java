/**
 * The domain model for weeks 10 to 12: seat reservations for a show. In week 10, you write its
 * {@link dev.trimaran.events.toolkit.decider.Decider}, with a state type of your choice.
 */
@NullMarked
package dev.trimaran.learn.show;

import org.jspecify.annotations.NullMarked;
