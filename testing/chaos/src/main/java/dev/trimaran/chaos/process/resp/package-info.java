/** A minimal synchronous client for the Redis protocol. */
@NullMarked
package dev.trimaran.chaos.process.resp;

import org.jspecify.annotations.NullMarked;
