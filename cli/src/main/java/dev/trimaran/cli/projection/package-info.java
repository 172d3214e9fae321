/**
 * The {@code trimaran proj} subcommands. They run projections, which build SQL tables (read models)
 * from events. Each projection is defined in a SQL file, so users do not need to write Java code.
 * The {@code trimaran handler} subcommands inspect the event handlers of an application.
 */
@NullMarked
package dev.trimaran.cli.projection;

import org.jspecify.annotations.NullMarked;
