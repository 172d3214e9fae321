package dev.trimaran.learn.views;

/**
 * A projection that maintains a table named {@code free} (week 11). The table holds the number of
 * free seats for each show whose ticket sale has been opened. You may use other tables as you like.
 * Your class needs a public constructor that takes {@link Tables}. After a crash, a new instance is
 * created.
 */
public interface SeatProjection {

  /**
   * Returns the checkpoint, which is the position of the last event applied to the tables, or -1 if
   * no event has been applied.
   */
  long checkpoint();

  /**
   * Applies an event if its position is the checkpoint plus one, and ignores it otherwise. An event
   * with a lower position is a duplicate. An event with a higher position has arrived too early,
   * and will be delivered again later.
   */
  void handle(Recorded recorded);
}
