/** Tests of the event store's state machine, including comparisons with a naive model. */
@NullMarked
package dev.trimaran.events.core.state;

import org.jspecify.annotations.NullMarked;
