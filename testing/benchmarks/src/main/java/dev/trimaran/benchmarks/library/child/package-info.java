/**
 * The code that runs in a child JVM. It may use only the JDK, HdrHistogram and the API of Trimaran
 * 0.2, because it also runs with the jars of that release. Only {@code TrimaranApi} needs a later
 * one.
 *
 * <p>An adapter exposes only types of the JDK, so that the competitors' adapters compile without
 * this module. {@code Child.Kind} describes their form.
 */
@NullMarked
package dev.trimaran.benchmarks.library.child;

import org.jspecify.annotations.NullMarked;
