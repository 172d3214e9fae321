/** Memory recipes for connections, transports and probes. */
@NullMarked
package dev.trimaran.server.memory.ports;

import org.jspecify.annotations.NullMarked;
