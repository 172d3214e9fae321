/**
 * Tests real server processes under injected faults. This module runs client workloads, records
 * their operations in a history, and checks the history for consistency. It uses only the public
 * protocols of the systems under test.
 */
@NullMarked
package dev.trimaran.chaos;

import org.jspecify.annotations.NullMarked;
