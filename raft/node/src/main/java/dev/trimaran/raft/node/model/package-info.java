/**
 * The values and exceptions in the API of {@code dev.trimaran.raft.node}: limits, policies,
 * metrics, the member list, and the interfaces of the scrub.
 */
@NullMarked
package dev.trimaran.raft.node.model;

import org.jspecify.annotations.NullMarked;
