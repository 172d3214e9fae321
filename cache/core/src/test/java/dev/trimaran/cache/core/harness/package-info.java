/** Fixtures for command tests. */
@NullMarked
package dev.trimaran.cache.core.harness;

import org.jspecify.annotations.NullMarked;
