/**
 * The last part of week 4, in which a learner's Raft leads two production nodes in real processes.
 */
@NullMarked
package dev.trimaran.learn.finale;

import org.jspecify.annotations.NullMarked;
