/**
 * The {@code trimaran ring} subcommands, which inspect and change a cache cluster through the
 * {@code RING} command.
 */
@NullMarked
package dev.trimaran.cli.ring;

import org.jspecify.annotations.NullMarked;
