/** Benchmarks of a node with many events, which are run manually. */
@NullMarked
package dev.trimaran.events.node.measure;

import org.jspecify.annotations.NullMarked;
