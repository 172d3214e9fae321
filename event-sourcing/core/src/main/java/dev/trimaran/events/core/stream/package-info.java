/**
 * Tracks the head of each stream (its last revision, deletion state and limits) in 40 to 80 bytes,
 * and computes which events a scavenge removes.
 */
@NullMarked
package dev.trimaran.events.core.stream;

import org.jspecify.annotations.NullMarked;
