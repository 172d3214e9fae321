/**
 * Compiles and measures the first listing of {@code docs/events/toolkit.md}. The bank application
 * is in {@code examples/bank}.
 */
@NullMarked
package dev.trimaran.events.examples.bank;

import org.jspecify.annotations.NullMarked;
