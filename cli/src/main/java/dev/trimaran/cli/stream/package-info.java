/**
 * The {@code trimaran stream} and {@code trimaran sub} subcommands. They use KurrentDB's protocol,
 * so most of them also work with KurrentDB.
 *
 * <p>A subcommand uses {@code EventOptions} to select the endpoints and the user. It then sends
 * gRPC requests through an {@code EventClient}, which is a connection to one node.
 */
@NullMarked
package dev.trimaran.cli.stream;

import org.jspecify.annotations.NullMarked;
