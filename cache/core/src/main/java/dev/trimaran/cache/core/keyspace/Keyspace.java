package dev.trimaran.cache.core.keyspace;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ValueType;
import dev.trimaran.cache.core.packed.View;

/**
 * One numbered database, for one writer. An entry has a place, a {@code long} that costs no
 * allocation. A place is valid until the next call that creates, replaces, resizes or removes any
 * entry ({@link #set}, {@link #resize}, {@link #put}, {@link #remove}, {@link #rename}, {@link
 * #clear}) or {@link Databases#now(long)}, {@link Databases#makeRoom} or {@link Databases#expire},
 * because the store moves entries. A {@link CollectionValue} stays valid as long as its key holds
 * it.
 *
 * <p>A key whose deadline has passed does not exist: a lookup that meets it reports it to the
 * {@link StoreListener}, and removes it. Every change stamps the entry with the next version.
 */
public interface Keyspace {

  /** The place of a key that does not exist. */
  long ABSENT = -1;

  /** The deadline of a key that has none. */
  long NO_DEADLINE = -1;

  /** Its number for {@code SELECT}. */
  int number();

  /** The place of the live entry of a key, or {@link #ABSENT}. */
  long find(byte[] key, int offset, int length, Access access);

  /**
   * Brings the memory for lookups of these keys into the processor's caches, for all keys together.
   * It changes nothing, but the lookups are faster.
   *
   * @param first the argument that is the first key
   * @param step from one key to the next
   */
  default void prefetch(Arguments keys, int first, int step) {}

  /** The same for members of the value that the first of {@code key} has. */
  default void prefetchMembers(Arguments key, Arguments members) {}

  ValueType type(long place);

  /** Milliseconds since the epoch, or {@link #NO_DEADLINE}. */
  long deadline(long place);

  /** Sets or, with {@link #NO_DEADLINE}, clears the deadline; one that has passed is allowed. */
  void deadline(long place, long atMs);

  /** When strings become stale; GET still returns a stale string. */
  default SoftDeadlines soft() {
    return SoftDeadlines.NONE;
  }

  /** The stamp of the last change. */
  long version(long place);

  // The key of an entry lies in an array of the store: read only, valid as the place is.

  byte[] keyArray(long place);

  int keyOffset(long place);

  int keyLength(long place);

  // Strings.

  /** Stores a string and replaces any value that the key had, of any type. Returns the place. */
  long set(byte[] key, int offset, int length, StringValue value, long deadlineMs);

  /** The array in which the string at {@code place} lies; its bytes may be changed in place. */
  byte[] array(long place);

  int offset(long place);

  int length(long place);

  /** Whether the string was made by editing, which {@code OBJECT ENCODING} calls raw. */
  boolean edited(long place);

  /** Marks the string as made by editing; it was changed in place, see {@link #touch}. */
  void edit(long place);

  /**
   * Changes a string's length and marks it as edited; new bytes are zero. Returns its place, which
   * may be another.
   */
  long resize(long place, int length);

  // All other types.

  /** The value, of a type other than string. */
  CollectionValue collection(long place);

  /** Stores a collection, as {@link #set} does a string. Returns the place. */
  long put(byte[] key, int offset, int length, CollectionValue collection, long deadlineMs);

  /**
   * The value at {@code place} was changed in place: counts its memory anew, and gives the entry
   * the next version. {@link #set}, {@link #resize}, {@link #put} and {@link #deadline} do this
   * themselves.
   */
  void touch(long place);

  /** Removes an entry. */
  void remove(long place);

  /** Gives an entry another key, which must not exist; deadline and value move along. */
  long rename(long place, byte[] key, int offset, int length);

  // The whole.

  /** The number of entries, those included that have expired and are not removed yet. */
  int size();

  /** Entries with a deadline. */
  int volatileSize();

  /** The mean of the remaining times to live in milliseconds, estimated; 0 where none has one. */
  long averageTtlMs();

  /**
   * Visits some entries; the visitor must not change anything. An entry that is there from the
   * first call to the last is visited at least once, whatever else changes in between; the visitor
   * gets live entries only. Returns the next cursor, 0 at the end (Redis's guarantee for SCAN).
   *
   * @param cursor 0 to begin; cursors are opaque, unsigned
   * @param count about how many to visit
   */
  long scan(long cursor, int count, Visitor visitor);

  /** As {@link #scan}, but in a cluster with the copies too, and with what has expired. */
  default long scanHeld(long cursor, int count, Visitor visitor) {
    return scan(cursor, count, visitor);
  }

  /** Whether this node decides on a key; of the others it has at most a copy. */
  default boolean owns(View key) {
    return true;
  }

  /** Whether nothing may be removed now, see {@link MaintainedDatabases#frozen(boolean)}. */
  default boolean frozen() {
    return false;
  }

  /** The place of an entry drawn evenly at random among the live, or {@link #ABSENT}. */
  long randomPlace();

  /** How often an entry is used ({@code OBJECT FREQ}), logarithmic, 0 to 255. */
  int frequency(long place);

  /** Seconds since an entry's last use ({@code OBJECT IDLETIME}). */
  long idleSeconds(long place);

  /**
   * Gives a new entry the idle time or the frequency that it had on another server ({@code
   * RESTORE}); a negative value means unknown.
   */
  default void restoreUse(long place, long idleSeconds, int frequency) {}

  /** Bytes of an entry: record, index share, value ({@code MEMORY USAGE}). */
  long bytes(long place);

  /** Removes all entries. */
  void clear();

  /** Meets entries during {@link #scan}. */
  @FunctionalInterface
  interface Visitor {
    void visit(long place);
  }
}
