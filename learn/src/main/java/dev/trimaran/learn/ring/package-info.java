/** What weeks 5 and 6 work with: a ring of consistent hashing, as in the Dynamo paper. */
@NullMarked
package dev.trimaran.learn.ring;

import org.jspecify.annotations.NullMarked;
