package dev.trimaran.cli.output;

import java.io.InputStream;
import java.io.PrintStream;

/**
 * The standard streams of a subcommand.
 *
 * @param in standard input
 * @param out standard output, which receives only results
 * @param err standard error, which receives progress messages, warnings and errors
 * @param terminal whether the CLI runs in an interactive terminal
 */
public record Console(InputStream in, PrintStream out, PrintStream err, boolean terminal) {}
