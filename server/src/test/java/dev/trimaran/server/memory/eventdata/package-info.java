/** Memory recipes for the event store's tables and large log entries. */
@NullMarked
package dev.trimaran.server.memory.eventdata;

import org.jspecify.annotations.NullMarked;
