/** Memory recipes for Redis connections: fan-out, tracking and slow clients. */
@NullMarked
package dev.trimaran.server.memory.clients;

import org.jspecify.annotations.NullMarked;
