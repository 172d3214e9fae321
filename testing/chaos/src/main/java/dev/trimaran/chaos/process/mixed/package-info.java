/**
 * The tests that run all three systems in one cluster: {@code trimaran chaos all}, with random
 * faults and membership changes, and {@code trimaran chaos members}, which replaces every machine.
 * {@link dev.trimaran.chaos.process.mixed.Steps} derives the schedule from the seed alone, and
 * {@link dev.trimaran.chaos.process.mixed.MixedRun} applies it to real nodes.
 */
@NullMarked
package dev.trimaran.chaos.process.mixed;

import org.jspecify.annotations.NullMarked;
