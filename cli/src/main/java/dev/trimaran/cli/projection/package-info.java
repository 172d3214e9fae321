/**
 * The {@code trimaran proj} subcommands, which maintain read models that are defined in SQL files.
 * They make the toolkit's projections available without writing Java code.
 */
@NullMarked
package dev.trimaran.cli.projection;

import org.jspecify.annotations.NullMarked;
