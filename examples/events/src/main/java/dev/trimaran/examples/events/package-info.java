/** Event sourcing on the event log. */
@NullMarked
package dev.trimaran.examples.events;

import org.jspecify.annotations.NullMarked;
