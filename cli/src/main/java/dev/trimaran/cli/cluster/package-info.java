/**
 * Manages local clusters, in which each node is a separate process: the subcommands {@code up},
 * {@code down}, {@code ps}, {@code logs} and {@code fault}. There is no supervisor process. All
 * state is in the cluster directory, whose files {@code ClusterDirectory} describes.
 */
@NullMarked
package dev.trimaran.cli.cluster;

import org.jspecify.annotations.NullMarked;
