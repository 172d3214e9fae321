/**
 * Helpers for iterating over and sampling collections. They parse the arguments of {@code SCAN},
 * {@code HSCAN}, {@code SSCAN} and {@code ZSCAN}, match glob patterns, and select random elements.
 */
@NullMarked
package dev.trimaran.cache.core.commands.scan;

import org.jspecify.annotations.NullMarked;
