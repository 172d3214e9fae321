/** The string commands. */
@NullMarked
package dev.trimaran.cache.core.string;

import org.jspecify.annotations.NullMarked;
