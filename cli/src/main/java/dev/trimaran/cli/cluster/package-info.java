/**
 * The subcommands for local clusters: {@code up}, {@code down}, {@code ps}, {@code logs}, {@code
 * fault} and {@code restore}.
 */
@NullMarked
package dev.trimaran.cli.cluster;

import org.jspecify.annotations.NullMarked;
