/**
 * The default encoding of keys and values, as text or as the JSON of {@code dev.trimaran.json}. A
 * write is rejected unless its value would be read back equal, and its key cannot collide with
 * another. See {@code docs/internals/values.md}.
 */
@NullMarked
package dev.trimaran.client.codec;

import org.jspecify.annotations.NullMarked;
