/** The server's logging configuration. */
@NullMarked
package dev.trimaran.server.logging;

import org.jspecify.annotations.NullMarked;
