package dev.trimaran.chaos.history;

/** A client request on a single key. */
public sealed interface Command {

  String key();

  /** Returns whether the command never changes the key, regardless of its outcome. */
  default boolean isReadOnly() {
    return false;
  }

  /** A linearizable read. */
  record Get(String key) implements Command {

    @Override
    public boolean isReadOnly() {
      return true;
    }
  }

  /** An unconditional write. */
  record Put(String key, String value) implements Command {}

  /** A write that stores {@code value} only if the key currently holds {@code expected}. */
  record CompareAndSet(String key, String expected, String value) implements Command {}

  /** A request to remove the key. */
  record Delete(String key) implements Command {}
}
