package dev.trimaran.events.core.table;

import org.jspecify.annotations.Nullable;

/** Iterates over rows in the order of their keys. */
@FunctionalInterface
public interface RowCursor<X extends Exception> {

  /** Returns the next row, or null at the end. */
  @Nullable Row next() throws X;
}
