/**
 * Adapters for the libraries that the suites {@code embedded}, {@code raft} and {@code api} compare
 * Trimaran with, and the application of the Spring suites. {@code Child.Kind} in the benchmarks
 * module describes their form.
 */
@NullMarked
package dev.trimaran.benchmarks.competitors;

import org.jspecify.annotations.NullMarked;
