/** The production implementations of the ports, bundled by {@link dev.trimaran.io.RealWorld}. */
@NullMarked
package dev.trimaran.io;

import org.jspecify.annotations.NullMarked;
