/** Publish and subscribe: channels, patterns of channels, shard channels and their subscribers. */
@NullMarked
package dev.trimaran.cache.core.commands.pubsub;

import org.jspecify.annotations.NullMarked;
