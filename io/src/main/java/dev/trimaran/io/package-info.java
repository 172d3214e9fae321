/**
 * The production implementations of the ports, which are the interfaces to the clock, disk, network
 * and threads. {@link dev.trimaran.io.RealWorld} creates all of them.
 */
@NullMarked
package dev.trimaran.io;

import org.jspecify.annotations.NullMarked;
