/** Digests of values and of whole data sets, by which two servers can be compared. */
@NullMarked
package dev.trimaran.cache.core.commands.digest;

import org.jspecify.annotations.NullMarked;
