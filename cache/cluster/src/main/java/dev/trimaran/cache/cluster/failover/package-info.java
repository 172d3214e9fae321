/**
 * The controller: the decisions of the node that leads the table's Raft group.
 *
 * <pre>{@code
 * a primary is unreachable --> Failover: fence the replicas, choose the best --> SetRows
 *                                  \--> Wait: what it is waiting for --> WaitReports on every node
 * nodes join or leave -------> Planner ----------------------------------------> SetPlan, Forget
 * }</pre>
 *
 * <p>Most failovers promote an in-sync replica within milliseconds. If the whole in-sync replica
 * set has failed, the controller must choose between availability and data that an absent node may
 * still have. It leaves that choice to the operator; {@code Failover} lists the rules.
 *
 * <p>The controller has no durable state outside the table, and each of its commands is a
 * compare-and-set. It may therefore crash at any time, and two controllers that act at once do no
 * harm. See docs/internals/cache-cluster.md.
 */
@NullMarked
package dev.trimaran.cache.cluster.failover;

import org.jspecify.annotations.NullMarked;
