/**
 * The {@code trimaran proj} subcommands, which maintain read models that are defined in SQL files.
 * With these subcommands, users can run the projections of the event sourcing toolkit without
 * writing Java code.
 */
@NullMarked
package dev.trimaran.cli.projection;

import org.jspecify.annotations.NullMarked;
