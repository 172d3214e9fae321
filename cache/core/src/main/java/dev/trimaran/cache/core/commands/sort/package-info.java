/** {@code SORT}, which sorts the elements of a list, set or sorted set. */
@NullMarked
package dev.trimaran.cache.core.commands.sort;

import org.jspecify.annotations.NullMarked;
