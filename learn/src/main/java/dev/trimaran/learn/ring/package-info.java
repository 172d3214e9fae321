/** The interfaces for weeks 5 and 6: a consistent hashing ring, as in the Dynamo paper. */
@NullMarked
package dev.trimaran.learn.ring;

import org.jspecify.annotations.NullMarked;
