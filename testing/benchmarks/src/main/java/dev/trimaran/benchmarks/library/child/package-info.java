/**
 * The code that runs in a child JVM. It may use only the JDK, HdrHistogram and the API of Trimaran
 * 0.2, because it also runs with the jars of that release.
 *
 * <p>An adapter implements {@code Function}, so that the competitors' adapters compile without this
 * module. {@code Child.Kind} describes their constructors.
 */
@NullMarked
package dev.trimaran.benchmarks.library.child;

import org.jspecify.annotations.NullMarked;
