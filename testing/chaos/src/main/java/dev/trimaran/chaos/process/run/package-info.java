/**
 * The one runner behind all chaos tests. A test combines a cluster, any number of workloads and a
 * schedule:
 *
 * <pre>
 *   Runner ── Schedule ── Nemesis ── ClusterUnderTest
 *     │                      │              ▲
 *     │                      │ outages      │ requests
 *     └── start, check ── Workload ... ─────┘
 * </pre>
 *
 * <p>The schedule decides which faults and membership changes happen. The nemesis (Jepsen's term
 * for a fault injector) carries them out, waits for the recovery, and measures the effect on each
 * workload. A workload owns the clients of one system and the checker for their history. The tests
 * are described in docs/faults.md.
 */
@NullMarked
package dev.trimaran.chaos.process.run;

import org.jspecify.annotations.NullMarked;
