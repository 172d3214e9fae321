/**
 * Manages local clusters, in which each node is a separate process. This package contains the
 * subcommands {@code up}, {@code down}, {@code ps}, {@code logs} and {@code fault}. There is no
 * supervisor process. All state is kept in the cluster directory; see {@code WritableDirectory} for
 * its files.
 */
@NullMarked
package dev.trimaran.cli.cluster;

import org.jspecify.annotations.NullMarked;
