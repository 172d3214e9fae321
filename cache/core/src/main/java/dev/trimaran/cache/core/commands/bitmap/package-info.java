/**
 * Bit operations on strings: getting, setting, counting and finding bits, combining whole strings,
 * and accessing integers of any width at any bit offset. As in Redis, bit 0 is the most significant
 * bit of the first byte.
 */
@NullMarked
package dev.trimaran.cache.core.commands.bitmap;

import org.jspecify.annotations.NullMarked;
