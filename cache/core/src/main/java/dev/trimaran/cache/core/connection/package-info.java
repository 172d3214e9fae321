/** Connection commands: authentication, protocol negotiation, and {@code CLIENT}. */
@NullMarked
package dev.trimaran.cache.core.connection;

import org.jspecify.annotations.NullMarked;
