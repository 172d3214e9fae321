/** The types with which a program runs a cache as a cluster member and reads its status. */
@NullMarked
package dev.trimaran.cache.node.cluster;

import org.jspecify.annotations.NullMarked;
