/**
 * Simulates a cluster whose members change. Each node runs the production shell with three groups:
 * the member list, a compacted log and a kept log.
 *
 * <pre>
 *   Operator ──add, replace, promote, remove──► Membership ──► reconcilers ──► each group
 *      │ wipes and damages disks, restarts removed nodes                          │
 *   Nemesis ──crashes, partitions, disk faults──► Machines ◄── Clients       invariants
 * </pre>
 *
 * <p>The nemesis, the clients and the invariants are those of the simulation with fixed members.
 */
@NullMarked
package dev.trimaran.raft.node.simulation.members;

import org.jspecify.annotations.NullMarked;
