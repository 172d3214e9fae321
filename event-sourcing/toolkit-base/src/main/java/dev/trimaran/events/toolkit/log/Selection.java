package dev.trimaran.events.toolkit.log;

/**
 * Specifies which events a read returns, and whether it addresses them by revision or by position.
 */
public sealed interface Selection {

  /** The events of one stream, addressed by revision. */
  record Stream(String name) implements Selection {}

  /** The matching events of all streams, addressed by position. */
  record Matching(EventQuery query) implements Selection {}
}
