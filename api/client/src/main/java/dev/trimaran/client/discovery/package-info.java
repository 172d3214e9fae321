/**
 * Finds the systems and the nodes of a cluster, from the address of one node or from a cluster
 * directory.
 */
@NullMarked
package dev.trimaran.client.discovery;

import org.jspecify.annotations.NullMarked;
