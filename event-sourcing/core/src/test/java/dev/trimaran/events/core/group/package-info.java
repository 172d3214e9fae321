/** Scenario tests and property tests of consumer groups. */
@NullMarked
package dev.trimaran.events.core.group;

import org.jspecify.annotations.NullMarked;
