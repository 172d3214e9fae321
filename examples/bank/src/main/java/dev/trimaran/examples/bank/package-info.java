/** An event-sourced bank, on the embedded event log or on PostgreSQL. */
@NullMarked
package dev.trimaran.examples.bank;

import org.jspecify.annotations.NullMarked;
