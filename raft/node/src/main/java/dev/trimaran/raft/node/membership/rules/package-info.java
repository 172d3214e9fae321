/**
 * The pure part of membership: the rules of the member list, and the function that turns the list
 * into a group's next configuration. No class here performs I/O or reads a clock.
 *
 * <p>A server runs several Raft groups, and no transaction spans them. The member list therefore
 * says only which members are wanted. Each group moves toward the list on its own, and only the
 * group's own configuration decides its quorums. Groups that disagree after a crash are each safe.
 *
 * <pre>
 *          add                 caught up             remove or           all groups have demoted
 *         ─────► JOINING ───────────────────┐        replace             it, and no gate holds it
 *                                           ├─► VOTER ───────► LEAVING ───────────────► REMOVED
 *         ─────► LEARNER ───────────────────┘                     ▲
 *   add as learner   │     caught up, promote                     │
 *                    └──────────── remove (also while JOINING) ───┘
 * </pre>
 *
 * <p>{@link dev.trimaran.raft.node.membership.rules.ListChanges} holds the transitions. The node
 * that requests a change computes the next list, and {@link
 * dev.trimaran.raft.node.membership.rules.ListState} stores it only if the version is still the one
 * that the node saw. The rules never run during log replay, so a later release can change them.
 * {@link dev.trimaran.raft.node.membership.rules.Reconciler} computes each group's next step. See
 * {@code docs/internals/membership.md}.
 */
@NullMarked
package dev.trimaran.raft.node.membership.rules;

import org.jspecify.annotations.NullMarked;
