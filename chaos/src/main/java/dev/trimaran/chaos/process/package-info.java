/**
 * {@code trimaran chaos}: injects faults into real server processes and checks the responses that
 * their clients received.
 *
 * <pre>
 *   Main ── scenario ──┬── cluster    processes: start, SIGKILL, SIGSTOP, restart; Status, HashKV
 *                      ├── workload   clients that record their requests and responses
 *                      └── verdict    checks of the recorded history and the final state
 * </pre>
 *
 * <p>The key-value scenarios can test any program that accepts etcd's flags and implements its
 * protocol. The packages {@code events} and {@code cache} contain the scenarios for the other two
 * systems.
 */
@NullMarked
package dev.trimaran.chaos.process;

import org.jspecify.annotations.NullMarked;
