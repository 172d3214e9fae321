/** Loopback ports for the temporary servers of tests, benchmarks and the test cluster. */
@NullMarked
package dev.trimaran.io.loopback;

import org.jspecify.annotations.NullMarked;
