/**
 * The interfaces for week 7: failure detection and membership by gossip, based on the SWIM paper.
 */
@NullMarked
package dev.trimaran.learn.gossip;

import org.jspecify.annotations.NullMarked;
