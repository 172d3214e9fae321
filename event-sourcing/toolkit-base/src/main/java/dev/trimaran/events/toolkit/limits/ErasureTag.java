package dev.trimaran.events.toolkit.limits;

/** The tag of an event that replaces earlier events of its stream, which contain personal data. */
public final class ErasureTag {

  /** A Trimaran store that finds this tag in its current log file scavenges that file too. */
  public static final String NAME = "trimaran:erasure";

  private ErasureTag() {}
}
