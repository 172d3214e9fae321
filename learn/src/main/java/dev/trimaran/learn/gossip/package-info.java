/** What week 7 works with: failure detection and membership by gossip, after the SWIM paper. */
@NullMarked
package dev.trimaran.learn.gossip;

import org.jspecify.annotations.NullMarked;
