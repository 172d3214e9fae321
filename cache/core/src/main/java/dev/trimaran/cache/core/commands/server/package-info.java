/**
 * The commands about the server itself, such as {@code INFO}, {@code CONFIG} and {@code COMMAND}.
 */
@NullMarked
package dev.trimaran.cache.core.commands.server;

import org.jspecify.annotations.NullMarked;
