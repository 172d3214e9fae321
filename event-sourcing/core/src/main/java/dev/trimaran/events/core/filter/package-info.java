/** Filters that select events from {@code $all}. */
@NullMarked
package dev.trimaran.events.core.filter;

import org.jspecify.annotations.NullMarked;
