/**
 * The interfaces between the components of a node (reader, writer, stream heads and cluster view),
 * and the types that they share.
 */
@NullMarked
package dev.trimaran.events.node.model;

import org.jspecify.annotations.NullMarked;
