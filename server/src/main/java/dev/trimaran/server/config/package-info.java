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
 * <p>Flags take precedence over environment variables, followed by the configuration file and the
 * defaults. The source of each value is kept so that an error can name the flag, variable or key
 * that the user actually wrote. Flags and variables can be given under Trimaran's own names or
 * under etcd's names. Each of these two naming schemes is a {@link
 * dev.trimaran.server.config.Dialect}. See {@code docs/reference/configuration.md}.
 */
@NullMarked
package dev.trimaran.server.config;

import org.jspecify.annotations.NullMarked;
