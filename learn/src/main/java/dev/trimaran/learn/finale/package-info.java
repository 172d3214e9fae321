/**
 * The final test of week 4, called the finale. A learner's Raft runs in a real server process, in a
 * cluster with two nodes that use Trimaran's own Raft.
 */
@NullMarked
package dev.trimaran.learn.finale;

import org.jspecify.annotations.NullMarked;
