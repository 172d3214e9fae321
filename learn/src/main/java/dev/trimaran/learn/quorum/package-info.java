/** What week 8 works with: a small store without a leader, after the Dynamo paper. */
@NullMarked
package dev.trimaran.learn.quorum;

import org.jspecify.annotations.NullMarked;
