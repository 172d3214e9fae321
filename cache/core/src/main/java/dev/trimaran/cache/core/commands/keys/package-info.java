/**
 * Commands that apply to keys of any type: existence, expiry, renaming, iteration, copying and
 * introspection.
 */
@NullMarked
package dev.trimaran.cache.core.commands.keys;

import org.jspecify.annotations.NullMarked;
