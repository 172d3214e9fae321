/** The sorted set type and its commands. */
@NullMarked
package dev.trimaran.cache.core.commands.sortedset;

import org.jspecify.annotations.NullMarked;
