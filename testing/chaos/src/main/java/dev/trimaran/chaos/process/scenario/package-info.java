/**
 * The fault scenarios for the key-value store, and the code that runs a scenario and reports its
 * result.
 */
@NullMarked
package dev.trimaran.chaos.process.scenario;

import org.jspecify.annotations.NullMarked;
