/** Single requests of the tools to the cache or to Redis. */
@NullMarked
package dev.trimaran.operations.connection.cache;

import org.jspecify.annotations.NullMarked;
