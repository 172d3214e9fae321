/**
 * Test decorators for real and simulated ports. The {@code Asserting} decorators check that callers
 * follow the port's contract. The {@code Cranky} decorators inject random failures.
 */
@NullMarked
package dev.trimaran.simulation.decorator;

import org.jspecify.annotations.NullMarked;
