package dev.trimaran.cli.output;

import java.io.InputStream;
import java.io.PrintStream;

/**
 * The standard streams of a subcommand.
 *
 * @param in standard input
 * @param out the stream for results only
 * @param err the stream for progress messages, warnings and errors
 * @param terminal whether the CLI runs in an interactive terminal
 */
public record Console(InputStream in, PrintStream out, PrintStream err, boolean terminal) {}
