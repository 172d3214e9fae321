/**
 * Conformance tests for the interfaces in {@code dev.trimaran.base.port}: the clock, randomness,
 * disk, network and event loops. To test a real or simulated implementation, extend the matching
 * abstract JUnit class. JUnit and AssertJ must be on the class path.
 */
@NullMarked
package dev.trimaran.io.conformance;

import org.jspecify.annotations.NullMarked;
