/**
 * The mutable state of one node, its role transitions, and the effects (actions for the caller to
 * perform) that are collected while an input is processed.
 */
@NullMarked
package dev.trimaran.raft.core.state;

import org.jspecify.annotations.NullMarked;
