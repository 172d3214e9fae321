package dev.trimaran.chaos.history;

import org.jspecify.annotations.Nullable;

/**
 * The response to an operation. A numeric field that the system under test does not report is set
 * to {@link #NOT_GIVEN} and is not checked.
 *
 * @param succeeded whether a compare-and-set wrote its value, a delete removed the key, or a get
 *     found a value
 * @param value the value that a get found, otherwise null
 * @param revision the store's revision in the response; for a write, the revision of that write
 * @param modRevision for a get, the revision at which the returned value was written
 * @param version for a get, the number of writes to the key since the key was created
 */
public record Answer(
    boolean succeeded, @Nullable String value, long revision, long modRevision, long version) {

  public static final long NOT_GIVEN = -1;

  /** The response to a successful write. */
  public static final Answer DONE = new Answer(true, null, NOT_GIVEN, NOT_GIVEN, NOT_GIVEN);

  /**
   * The response to a compare-and-set whose condition failed, or to an operation on a missing key.
   */
  public static final Answer NOT_DONE = new Answer(false, null, NOT_GIVEN, NOT_GIVEN, NOT_GIVEN);

  /**
   * Returns the response to a get that found {@code value}. A null value means that the key did not
   * exist.
   */
  public static Answer found(@Nullable String value) {
    return new Answer(value != null, value, NOT_GIVEN, NOT_GIVEN, NOT_GIVEN);
  }

  /**
   * Returns the response to a write, given the store's revision and whether the write was applied.
   */
  public static Answer at(long revision, boolean succeeded) {
    return new Answer(succeeded, null, revision, NOT_GIVEN, NOT_GIVEN);
  }
}
