/** The binary encoding of log commands and their results. */
@NullMarked
package dev.trimaran.events.core.codec;

import org.jspecify.annotations.NullMarked;
