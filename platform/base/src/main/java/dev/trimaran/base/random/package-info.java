/** Seeded random numbers that are reproducible on every machine. */
@NullMarked
package dev.trimaran.base.random;

import org.jspecify.annotations.NullMarked;
