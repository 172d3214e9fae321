/** Starts the processes of a local cluster's nodes, and waits until they are ready. */
@NullMarked
package dev.trimaran.operations.local.process;

import org.jspecify.annotations.NullMarked;
