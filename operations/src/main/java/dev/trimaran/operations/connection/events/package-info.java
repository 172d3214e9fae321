/** Connections to the event store, or to KurrentDB. */
@NullMarked
package dev.trimaran.operations.connection.events;

import org.jspecify.annotations.NullMarked;
