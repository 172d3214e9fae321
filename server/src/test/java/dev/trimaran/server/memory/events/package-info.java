/** Memory recipes for the event store's services. */
@NullMarked
package dev.trimaran.server.memory.events;

import org.jspecify.annotations.NullMarked;
