/** Creates a local cluster from a backup. */
@NullMarked
package dev.trimaran.operations.local.restore;

import org.jspecify.annotations.NullMarked;
