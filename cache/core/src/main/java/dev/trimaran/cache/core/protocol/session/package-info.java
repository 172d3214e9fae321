/**
 * Sessions: the per-connection state that commands use, and the interface for writing to a
 * connection.
 */
@NullMarked
package dev.trimaran.cache.core.protocol.session;

import org.jspecify.annotations.NullMarked;
