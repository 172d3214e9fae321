/** The interfaces for week 8: a small leaderless store, based on the Dynamo paper. */
@NullMarked
package dev.trimaran.learn.quorum;

import org.jspecify.annotations.NullMarked;
