/** Replaces silent connections, for the clients of the key-value store and of the event store. */
@NullMarked
package dev.trimaran.base.connection;

import org.jspecify.annotations.NullMarked;
