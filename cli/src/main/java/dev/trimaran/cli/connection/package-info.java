/** Options for connecting to a cluster, and the errors reported when a request fails. */
@NullMarked
package dev.trimaran.cli.connection;

import org.jspecify.annotations.NullMarked;
