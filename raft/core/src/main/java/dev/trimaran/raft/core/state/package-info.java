/**
 * The mutable state of one node and its role transitions. This package also collects the effects
 * (actions for the caller to perform) that arise while an input is processed.
 */
@NullMarked
package dev.trimaran.raft.core.state;

import org.jspecify.annotations.NullMarked;
