/**
 * The {@code trimaran proj} subcommands. They run projections, which build SQL tables (read models)
 * from events. Each projection is defined in a SQL file, so users do not need to write Java code.
 */
@NullMarked
package dev.trimaran.cli.projection;

import org.jspecify.annotations.NullMarked;
