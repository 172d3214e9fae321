/** Starts the processes of a local cluster's nodes, and waits until they are ready. */
@NullMarked
package dev.trimaran.admin.local.process;

import org.jspecify.annotations.NullMarked;
