/**
 * Runs the member list on one node. The rules are in {@link
 * dev.trimaran.raft.node.membership.rules}; this package supplies their inputs and replicates their
 * results.
 *
 * <pre>
 *   operator ──► MemberRequests ──┐                         ┌─► Network    addresses, removed IDs
 *                     │ probes    ├─► ReplicatedList ───────┼─► ListFile   survives a restart
 *                     ▼           │   read, then            └─► listeners
 *   peers ◄─────► LocalMember     │   compare-and-set
 *                     ▲           │   in group 5
 *                MemberDuties ────┘
 *                     └─► changeMembers on each group that this node leads
 * </pre>
 *
 * <p>No request has a coordinator that could fail. A request only changes the list, and every node
 * compares its copy of the list with its own state in {@link
 * dev.trimaran.raft.node.membership.runtime.MemberDuties}. That comparison is local, so an idle
 * cluster neither reads nor writes the list's group.
 *
 * <p>All state is confined to one event loop, {@link
 * dev.trimaran.raft.node.membership.runtime.MemberLoop}, and all I/O goes through the ports, so the
 * simulator runs this code unchanged. See {@code docs/internals/membership.md}.
 */
@NullMarked
package dev.trimaran.raft.node.membership.runtime;

import org.jspecify.annotations.NullMarked;
