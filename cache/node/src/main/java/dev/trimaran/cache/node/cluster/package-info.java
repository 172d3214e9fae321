/** What a program gives a cache to make it a node of a cluster, and what it gets back. */
@NullMarked
package dev.trimaran.cache.node.cluster;

import org.jspecify.annotations.NullMarked;
