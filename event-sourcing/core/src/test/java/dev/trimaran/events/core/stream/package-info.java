/** Tests of stream heads, name hashes and stream metadata. */
@NullMarked
package dev.trimaran.events.core.stream;

import org.jspecify.annotations.NullMarked;
