/** Kills, pauses and partitions the nodes of a local cluster for a limited time. */
@NullMarked
package dev.trimaran.operations.local.fault;

import org.jspecify.annotations.NullMarked;
