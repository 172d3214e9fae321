package dev.trimaran.events.core.table;

import dev.trimaran.events.core.model.Direction;
import org.jspecify.annotations.Nullable;

/** Merges two cursors. If both have a key, only the newer row is returned. */
public final class MergeCursor<X extends Exception> implements RowCursor<X> {

  private final RowCursor<X> newer;
  private final RowCursor<X> older;
  private @Nullable Row nextNewer;
  private @Nullable Row nextOlder;

  public MergeCursor(RowCursor<X> newer, RowCursor<X> older) throws X {
    this.newer = newer;
    this.older = older;
    nextNewer = newer.next();
    nextOlder = older.next();
  }

  @Override
  public @Nullable Row next() throws X {
    Row row = Rows.nearer(nextNewer, nextOlder, Direction.FORWARDS);
    if (row == null) {
      return null;
    }
    if (nextNewer != null && nextNewer.key().equals(row.key())) {
      nextNewer = newer.next();
    }
    if (nextOlder != null && nextOlder.key().equals(row.key())) {
      nextOlder = older.next();
    }
    return row;
  }
}
