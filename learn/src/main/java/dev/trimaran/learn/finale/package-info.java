/** The end of week 4: a learner's Raft leads two production nodes, as real processes. */
@NullMarked
package dev.trimaran.learn.finale;

import org.jspecify.annotations.NullMarked;
