package dev.trimaran.learn.views;

import java.util.List;
import java.util.Optional;

/**
 * A read model that reports how many seats have been sold for a show, such as a concert (week 12).
 * It keeps these counts in a database table, which it can rebuild while it continues to serve
 * queries.
 *
 * <p>Store the counts in tables whose names start with {@code sold}, and everything else in other
 * tables. Your class needs a public constructor that takes a {@link Context}. After a crash, a new
 * instance is created.
 */
public interface ReadSide {

  /** Access to the database and the event store. */
  interface Context {
    /** Returns the database. */
    Tables tables();

    /**
     * Returns one page of events, starting at a position. The list is empty at the end of the log.
     */
    List<Recorded> page(long fromPosition);
  }

  /**
   * The result of a query.
   *
   * @param sold the number of seats that are reserved for the show
   * @param position the position of the last event that this number includes, or -1 if it includes
   *     no events
   */
  record Answer(long sold, long position) {}

  /**
   * Performs one small unit of work. The method applies one page of events to the active table,
   * which is the table that serves queries. During a rebuild, it also applies one page to the new
   * table. Once the new table has caught up with the active table, the new table becomes active and
   * the old table is dropped.
   */
  void work();

  /**
   * Starts building a new table from the first event, because the active table contains wrong data.
   * If this method is called during a rebuild, the rebuild must start over. A crash can interrupt
   * this method too. The caller then calls it again, possibly after some calls to {@link #work}.
   */
  void rebuild();

  /**
   * Returns the number of sold seats according to the table that currently serves queries. Returns
   * empty if that table does not yet include the event at position {@code atLeast}.
   */
  Optional<Answer> query(String show, long atLeast);
}
