package dev.trimaran.events.toolkit.decider;

import java.time.Duration;

/**
 * Describes one command with all its attempts.
 *
 * @param type the command's class
 * @param conflicts how many appends failed because another writer was first
 * @param replayedEvents how many events were read to build the state. The events in a snapshot do
 *     not count
 */
public record CommandReport(
    Class<?> type, Outcome outcome, Duration duration, int conflicts, long replayedEvents) {

  /** How a command has ended. */
  public enum Outcome {
    /**
     * The command's events were appended. The application's transaction can still roll them back.
     */
    ACCEPTED,

    /** The decider returned no events. */
    UNCHANGED,

    /** A command with the same ID had already written its events. */
    REPEATED,

    /** The decider threw an exception on purpose, as {@code ProcessDefinition} describes it. */
    REJECTED,

    /**
     * The stream was not at the expected revision, or every attempt conflicted with another writer.
     */
    CONFLICT,

    /**
     * Any other exception, such as an outage of the log or a {@code NullPointerException} in the
     * decider.
     */
    FAILED
  }
}
