/**
 * Adapters for the libraries that {@code trimaran bench embedded} and {@code trimaran bench raft}
 * compare Trimaran with. {@code Child.Kind} in the benchmarks module describes their form.
 */
@NullMarked
package dev.trimaran.benchmarks.competitors;

import org.jspecify.annotations.NullMarked;
