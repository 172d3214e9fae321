/**
 * Fault injection for real server processes, with workloads, operation histories and checkers. This
 * module uses only the public protocols of the systems under test.
 */
@NullMarked
package dev.trimaran.chaos;

import org.jspecify.annotations.NullMarked;
