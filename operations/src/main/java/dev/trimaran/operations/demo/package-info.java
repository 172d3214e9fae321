/**
 * The demo's workloads, which write to a local cluster and check that no acknowledged write is
 * lost.
 */
@NullMarked
package dev.trimaran.operations.demo;

import org.jspecify.annotations.NullMarked;
