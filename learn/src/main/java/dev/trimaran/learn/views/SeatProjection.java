package dev.trimaran.learn.views;

/**
 * A projection that maintains the table {@code free}, which holds the number of free seats for each
 * open show (week 11). You may use other tables as you like. Your class needs a public constructor
 * that takes {@link Tables}. After a crash, a new instance is created.
 */
public interface SeatProjection {

  /** Returns the position of the last event that the tables include, or -1 if they include none. */
  long checkpoint();

  /**
   * Applies an event if it directly follows the checkpoint. Any other event must be ignored. An
   * earlier event is a duplicate, and a later event will be delivered again after the events before
   * it.
   */
  void handle(Recorded recorded);
}
