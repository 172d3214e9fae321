/** The subcommand {@code trimaran status}, which reports the state of a cluster's nodes. */
@NullMarked
package dev.trimaran.cli.status;

import org.jspecify.annotations.NullMarked;
