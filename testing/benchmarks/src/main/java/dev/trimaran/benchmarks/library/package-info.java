/**
 * Compares Trimaran's libraries with other Java libraries. Each library runs in a child JVM with
 * its own class path, so the competitors never become dependencies of Trimaran. Their adapters are
 * in {@code testing/benchmarks/competitors}, which is not part of the main build.
 */
@NullMarked
package dev.trimaran.benchmarks.library;

import org.jspecify.annotations.NullMarked;
