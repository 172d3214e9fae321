/**
 * The domain model for weeks 10 to 12: seat reservations for a show. In week 10, you write the
 * show's {@link dev.trimaran.events.toolkit.decider.Decider}, with a state type of your choice.
 */
@NullMarked
package dev.trimaran.learn.show;

import org.jspecify.annotations.NullMarked;
