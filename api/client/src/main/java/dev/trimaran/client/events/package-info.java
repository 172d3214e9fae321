/** Connections to the event store, or to KurrentDB. */
@NullMarked
package dev.trimaran.client.events;

import org.jspecify.annotations.NullMarked;
