/**
 * Clients for the key-value fault tests. They record each request before it is sent, and its
 * outcome as soon as it is known.
 */
@NullMarked
package dev.trimaran.chaos.process.workload;

import org.jspecify.annotations.NullMarked;
