/** Memory recipes for the Redis commands. */
@NullMarked
package dev.trimaran.server.memory.redis;

import org.jspecify.annotations.NullMarked;
