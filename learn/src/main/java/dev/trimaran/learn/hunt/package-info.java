/**
 * Bug hunts: puzzles that run the production Raft core with one planted bug in a scripted scenario.
 */
@NullMarked
package dev.trimaran.learn.hunt;

import org.jspecify.annotations.NullMarked;
