package dev.trimaran.cache.core.model;

/**
 * The class of a keyspace event, with the letter that selects it in {@code notify-keyspace-events}.
 * The event's name, such as {@code "set"} or {@code "lpush"}, is passed separately.
 */
public enum KeyEvent {
  GENERIC('g'),
  STRING('$'),
  LIST('l'),
  SET('s'),
  HASH('h'),
  SORTED_SET('z'),
  EXPIRED('x'),
  EVICTED('e'),
  STREAM('t'),
  MODULE('d'),
  MISS('m'),
  NEW('n');

  private final char letter;

  KeyEvent(char letter) {
    this.letter = letter;
  }

  public char letter() {
    return letter;
  }
}
