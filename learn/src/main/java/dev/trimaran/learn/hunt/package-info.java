/** Puzzles: the production core with one planted bug, in a scripted story. */
@NullMarked
package dev.trimaran.learn.hunt;

import org.jspecify.annotations.NullMarked;
