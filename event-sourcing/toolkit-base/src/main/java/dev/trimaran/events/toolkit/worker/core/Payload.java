package dev.trimaran.events.toolkit.worker.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The content of an {@link Item}. */
public sealed interface Payload {

  /** A stored event, for a handler or a projection. */
  non-sealed interface Event extends Payload {}

  /**
   * Another instance's announcement, which the lease holder reads in order with the events.
   *
   * @param isRecent whether the announcement was made after this instance had started
   */
  record Peer(String id, List<String> types, Versions versions, boolean isRecent)
      implements Payload {}

  /** A decoded event or an expired deadline, for a process. */
  non-sealed interface ProcessInput extends Payload {}

  /** An event that cannot be read or routed, so that its process is unknown. */
  record Unreadable(Result.Threw failure) implements Payload {}

  /** Executes the unfinished commands of a process, after omitting any given input. */
  record Resume(@Nullable String skipped) implements Payload {}
}
