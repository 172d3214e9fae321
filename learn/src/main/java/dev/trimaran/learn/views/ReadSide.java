package dev.trimaran.learn.views;

import java.util.List;
import java.util.Optional;

/**
 * Week 12: answers how many seats of a show are sold, and rebuilds its table while it answers. The
 * counts are in tables whose names begin with {@code sold}; keep all else in other tables. The
 * class has a public constructor that takes a {@link Context}. After a crash a new object starts.
 */
public interface ReadSide {

  /** The database and the event store. */
  interface Context {
    Tables tables();

    /** One page of events from a position on; empty at the end. */
    List<Recorded> page(long fromPosition);
  }

  /**
   * The reserved seats of a show after all events up to a position.
   *
   * @param position -1 before the first event
   */
  record Answer(long sold, long position) {}

  /**
   * Does a little: one page for the table in use, and one for a table that is being rebuilt. Once
   * that has come as far as the table in use, it takes its place, and the old one is dropped.
   */
  void work();

  /** The table in use is wrong: begins a new one from the first event, also during a rebuild. */
  void rebuild();

  /** The answer of the table in use; empty when that has not reached {@code atLeast} yet. */
  Optional<Answer> query(String show, long atLeast);
}
