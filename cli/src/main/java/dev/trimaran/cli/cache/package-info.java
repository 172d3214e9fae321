/**
 * The {@code trimaran cache} subcommands. They use the Redis protocol and work with both Trimaran
 * and Redis.
 */
@NullMarked
package dev.trimaran.cli.cache;

import org.jspecify.annotations.NullMarked;
