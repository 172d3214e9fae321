/** Creates a node's data directory from a backup. */
@NullMarked
package dev.trimaran.server.restore;

import org.jspecify.annotations.NullMarked;
