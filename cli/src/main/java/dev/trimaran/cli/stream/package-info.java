/**
 * The {@code trimaran stream} and {@code trimaran sub} subcommands. They use KurrentDB's protocol,
 * so most of them also work with KurrentDB.
 *
 * <pre>
 *   subcommand ── EventOptions (endpoints, user) ── EventClient (channel to one node) ── stubs
 * </pre>
 */
@NullMarked
package dev.trimaran.cli.stream;

import org.jspecify.annotations.NullMarked;
