/** The throughput of many kinds of Redis commands, on all data types. */
@NullMarked
package dev.trimaran.benchmarks.cache.commands;

import org.jspecify.annotations.NullMarked;
