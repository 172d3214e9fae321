package dev.trimaran.cache.core.notification;

/** The kind of change to a key, independent of the command that caused it. */
public enum KeyChange {
  /** The key was created. */
  CREATED,
  /** The key's value changed. */
  UPDATED,
  /** A command deleted the key. */
  REMOVED,
  /** The key expired. */
  EXPIRED,
  /** The key was evicted to free memory. */
  EVICTED,
  /** The whole database was flushed or swapped. The event has no key. */
  CLEARED
}
