/** Encoding of replies in RESP2 and RESP3, the two versions of the Redis protocol. */
@NullMarked
package dev.trimaran.cache.core.protocol.reply;

import org.jspecify.annotations.NullMarked;
