/**
 * The domain of weeks 10 to 12: seats for a show. In week 10 you write its {@link
 * dev.trimaran.events.toolkit.decider.Decider}, with a state of your own choice.
 */
@NullMarked
package dev.trimaran.learn.show;

import org.jspecify.annotations.NullMarked;
