/**
 * Test decorators for real and simulated disks and networks. The {@code Asserting} decorators check
 * that callers follow the contract of the interface. The {@code Cranky} decorators inject random
 * failures.
 */
@NullMarked
package dev.trimaran.simulation.decorator;

import org.jspecify.annotations.NullMarked;
