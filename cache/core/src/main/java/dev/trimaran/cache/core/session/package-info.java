/**
 * Sessions: the per-connection state that commands use, and the interface for writing to a
 * connection.
 */
@NullMarked
package dev.trimaran.cache.core.session;

import org.jspecify.annotations.NullMarked;
