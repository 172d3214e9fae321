/**
 * The typed configuration of a server, and the source of each value.
 *
 * <pre>
 *   flags ───────┐
 *   environment ─┼─► ResolvedSettings ─────► ConfigReader ──► ServerConfig
 *   file ────────┤   (text and source of                      (typed and validated)
 *   defaults ────┘    each Setting)
 * </pre>
 *
 * Each setting is taken from the first source that provides it, in the order shown. The source is
 * kept so that an error can name the flag, variable or key that the user actually wrote. A {@link
 * dev.trimaran.server.config.Dialect} defines the names of the flags and variables. There are two
 * dialects: Trimaran's own names, and etcd's names. See {@code docs/reference/configuration.md}.
 */
@NullMarked
package dev.trimaran.server.config;

import org.jspecify.annotations.NullMarked;
