/**
 * Argument parsing and pattern matching shared by {@code SCAN}, {@code HSCAN}, {@code SSCAN} and
 * {@code ZSCAN}, and random sampling of collections.
 */
@NullMarked
package dev.trimaran.cache.core.scan;

import org.jspecify.annotations.NullMarked;
