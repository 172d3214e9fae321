/** The set type and its commands. */
@NullMarked
package dev.trimaran.cache.core.commands.set;

import org.jspecify.annotations.NullMarked;
