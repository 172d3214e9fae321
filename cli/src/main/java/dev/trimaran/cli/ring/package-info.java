/**
 * The {@code trimaran ring} subcommands, which inspect and change a cache cluster (the ring). They
 * send Trimaran's {@code RING} command over the Redis protocol.
 */
@NullMarked
package dev.trimaran.cli.ring;

import org.jspecify.annotations.NullMarked;
