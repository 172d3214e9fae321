/** Loopback ports for the temporary servers of tests, benchmarks and the test cluster. */
@NullMarked
package dev.trimaran.base.net;

import org.jspecify.annotations.NullMarked;
