/**
 * The subcommands {@code trimaran status} and {@code trimaran member}, which report the state of a
 * cluster's nodes.
 */
@NullMarked
package dev.trimaran.cli.status;

import org.jspecify.annotations.NullMarked;
