/** Connection commands: authentication, protocol negotiation, and {@code CLIENT}. */
@NullMarked
package dev.trimaran.cache.core.commands.connection;

import org.jspecify.annotations.NullMarked;
