/** Runs server processes on loopback, each with its own directory and free TCP ports. */
@NullMarked
package dev.trimaran.chaos.process.cluster;

import org.jspecify.annotations.NullMarked;
