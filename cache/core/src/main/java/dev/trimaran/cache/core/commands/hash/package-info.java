/** The hash type, which maps fields to values, and its commands. */
@NullMarked
package dev.trimaran.cache.core.commands.hash;

import org.jspecify.annotations.NullMarked;
