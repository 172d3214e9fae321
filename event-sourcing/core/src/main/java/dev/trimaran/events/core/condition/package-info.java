/**
 * Evaluates append conditions, also known as dynamic consistency boundaries. A conditional append
 * is rejected if an event that matches the condition's query was recorded after a given position.
 */
@NullMarked
package dev.trimaran.events.core.condition;

import org.jspecify.annotations.NullMarked;
