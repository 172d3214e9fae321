/**
 * The {@code trimaran chaos} command. It injects faults into real server processes and checks the
 * responses that their clients received. Every scenario is a schedule for the same runner:
 *
 * <pre>
 *   Main ──┬── scenario   key-value store ──┐
 *          ├── cache      cache ────────────┤
 *          ├── events     event store ──────┼── run ── cluster
 *          ├── overload   all three, full ──┤
 *          └── mixed      all three ────────┘
 * </pre>
 *
 * <p>The package {@code cluster} starts the servers, injects faults and changes the members. The
 * package {@code run} holds the runner and its interfaces for schedules and workloads. Each of the
 * first three packages provides one system's workload, which consists of recording clients and a
 * checker; {@code mixed} combines these workloads. The key-value scenarios can test any program
 * that accepts etcd's flags and implements its protocol.
 */
@NullMarked
package dev.trimaran.chaos.process;

import org.jspecify.annotations.NullMarked;
