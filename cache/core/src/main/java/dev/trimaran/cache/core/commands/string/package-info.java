/** The string commands. */
@NullMarked
package dev.trimaran.cache.core.commands.string;

import org.jspecify.annotations.NullMarked;
