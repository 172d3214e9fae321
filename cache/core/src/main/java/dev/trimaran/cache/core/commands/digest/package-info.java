/** Digests of values and of entire data sets, which are used to compare two servers or replicas. */
@NullMarked
package dev.trimaran.cache.core.commands.digest;

import org.jspecify.annotations.NullMarked;
