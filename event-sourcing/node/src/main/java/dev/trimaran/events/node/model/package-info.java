/**
 * The interfaces between the components of a node, and the types that those components share. The
 * interfaces cover reading events, writing commands, looking up the state of streams, and viewing
 * the cluster.
 */
@NullMarked
package dev.trimaran.events.node.model;

import org.jspecify.annotations.NullMarked;
