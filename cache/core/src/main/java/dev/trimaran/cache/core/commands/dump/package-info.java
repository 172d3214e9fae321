/** {@code DUMP} and {@code RESTORE}, which serialize and deserialize the value of a key. */
@NullMarked
package dev.trimaran.cache.core.commands.dump;

import org.jspecify.annotations.NullMarked;
