/** Fills a server by a pipeline, as fast as it takes it, in both protocols. */
@NullMarked
package dev.trimaran.benchmarks.cache.resp;

import org.jspecify.annotations.NullMarked;
