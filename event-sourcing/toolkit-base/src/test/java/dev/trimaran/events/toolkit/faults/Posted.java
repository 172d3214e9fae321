package dev.trimaran.events.toolkit.faults;

/**
 * The only event of the fault tests. It describes its append, so that the log can be checked
 * against the writer's intent even if the writer was killed.
 *
 * @param append the unique name of the append
 * @param part the index of this event in the append
 * @param parts the number of events in the append
 * @param after the position of the last event of this style that the writer had read
 */
record Posted(String append, Style style, int part, int parts, long after) {

  /** How an append is made. The name is also the tag of its events. */
  enum Style {
    /** To two streams, with any revision. Only the event IDs prevent duplicates. */
    UNCONDITIONAL,
    /** To a stream that all writers share, with an expected revision. */
    EXPECTED_REVISION,
    /** To any stream, with a condition on the tag. */
    TAG_CONDITION,
    /** In a transaction that also inserts a row. */
    COMMITTED_TRANSACTION,
    ROLLED_BACK_TRANSACTION;

    /** A second tag, by which the proxy recognizes an append. No read contains it. */
    String marker() {
      return "append-" + name();
    }
  }
}
