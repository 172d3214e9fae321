/** The checks that every run must pass, regardless of the injected faults. */
@NullMarked
package dev.trimaran.chaos.process.verdict;

import org.jspecify.annotations.NullMarked;
