/**
 * The {@code trimaran chaos} command. It injects faults into real server processes and checks the
 * responses that their clients received. Each test scenario uses three packages:
 *
 * <pre>
 *   Main ── scenario ──┬── cluster    starts, kills, pauses and queries the server processes
 *                      ├── workload   runs clients that record their requests and responses
 *                      └── verdict    checks the recorded history and the final state
 * </pre>
 *
 * <p>The key-value scenarios can test any program that accepts etcd's flags and implements its
 * protocol. The packages {@code events} and {@code cache} contain the scenarios for the event store
 * and the cache.
 */
@NullMarked
package dev.trimaran.chaos.process;

import org.jspecify.annotations.NullMarked;
