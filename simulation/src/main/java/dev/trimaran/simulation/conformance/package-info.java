/**
 * Conformance tests for the ports. The tests of each real or simulated implementation extend these
 * abstract JUnit classes. JUnit and AssertJ must be on the class path.
 */
@NullMarked
package dev.trimaran.simulation.conformance;

import org.jspecify.annotations.NullMarked;
