/**
 * Encoding primitives for binary frames: big-endian integers, varints and length-prefixed bytes.
 */
@NullMarked
package dev.trimaran.base.codec;

import org.jspecify.annotations.NullMarked;
