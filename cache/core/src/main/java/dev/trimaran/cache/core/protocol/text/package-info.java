/** Parsing and formatting of numbers and quoted strings on byte arrays, compatible with Redis. */
@NullMarked
package dev.trimaran.cache.core.protocol.text;

import org.jspecify.annotations.NullMarked;
