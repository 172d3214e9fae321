/**
 * The fault scenarios for the key-value store, and the code that runs a scenario and reports its
 * result. The clients record each request before it is sent, and its outcome as soon as it is
 * known.
 */
@NullMarked
package dev.trimaran.chaos.process.scenario;

import org.jspecify.annotations.NullMarked;
