package dev.trimaran.learn.views;

/**
 * Week 11: keeps the table {@code free}, with the free seats of each show that is open. Other
 * tables are yours. The class has a public constructor that takes {@link Tables}. After a crash a
 * new object starts.
 */
public interface SeatProjection {

  /** The position of the last event that the tables include; -1 for none. */
  long checkpoint();

  /**
   * Takes an event in, if it is the one after the checkpoint. Any other changes nothing: an earlier
   * one is a repetition, and a later one comes again when it is due.
   */
  void handle(Recorded recorded);
}
