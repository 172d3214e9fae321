package dev.trimaran.events.toolkit.log;

/**
 * Specifies which events a read returns. The selection also determines whether the read starts at a
 * stream revision or at a log position.
 */
public sealed interface Selection {

  /** The events of one stream, addressed by revision. */
  record Stream(String name) implements Selection {}

  /** The matching events of all streams, addressed by position. */
  record Matching(EventQuery query) implements Selection {}
}
