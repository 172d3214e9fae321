/** Tests of command encoding. */
@NullMarked
package dev.trimaran.events.core.codec;

import org.jspecify.annotations.NullMarked;
