/** The inputs, effects and messages of a cluster node, and their encoding. */
@NullMarked
package dev.trimaran.cache.cluster.model;

import org.jspecify.annotations.NullMarked;
