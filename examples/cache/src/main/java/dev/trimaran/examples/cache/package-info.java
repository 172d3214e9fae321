/** A narrated tour of a cache cluster: hashing, expiry, rebalancing, read repair and gossip. */
@NullMarked
package dev.trimaran.examples.cache;

import org.jspecify.annotations.NullMarked;
