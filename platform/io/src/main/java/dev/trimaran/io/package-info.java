/**
 * The production implementations of the interfaces in {@code dev.trimaran.base.port}, which give a
 * node access to the clock, disk, network and threads. {@link dev.trimaran.io.RealWorld} creates
 * all of the implementations.
 */
@NullMarked
package dev.trimaran.io;

import org.jspecify.annotations.NullMarked;
