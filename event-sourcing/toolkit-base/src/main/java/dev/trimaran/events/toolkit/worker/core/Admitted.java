package dev.trimaran.events.toolkit.worker.core;

/**
 * An input in the {@link Window}, with the state of the cursor just before it admitted the input.
 *
 * @param number increases with each admission. Positions do not, because the cursor can rewind
 * @param from where the key's backlog begins if the input fails
 * @param coverage the checkpoint while this input is the oldest
 * @param read the amount that was read before the input's page
 */
record Admitted(Item item, Kind kind, long number, long from, Coverage coverage, ReadAhead read) {

  enum Kind {
    EVENT,
    DEADLINE,
    /** A call that the previous holder may have left unfinished. */
    RESUME
  }

  /** Returns a deadline that must precede this event. */
  Admitted precededBy(Item timer) {
    return new Admitted(timer, Kind.DEADLINE, number, from, coverage, read);
  }

  Admitted rewind(long position) {
    return new Admitted(item, kind, number, from, coverage.rewind(position), read);
  }

  /** Returns the end of the backlog if the input fails. Only an event is part of that range. */
  long last() {
    return switch (kind) {
      case EVENT -> from;
      case DEADLINE -> from - 1;
      case RESUME -> item.position() - 1;
    };
  }
}
