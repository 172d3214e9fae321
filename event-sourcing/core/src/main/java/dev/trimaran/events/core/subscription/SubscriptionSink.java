package dev.trimaran.events.core.subscription;

import dev.trimaran.events.core.model.RecordedEvent;

/** Sends events and progress notifications to a subscriber. */
public interface SubscriptionSink {

  void event(RecordedEvent event);

  /** Reports that the subscriber has received every matching event up to this position. */
  void checkpoint(long position);

  /**
   * Reports that the subscriber has received all existing events. From now on, it receives events
   * as they are written.
   *
   * @param last the last position that was read (the last revision, for a stream subscription), or
   *     -1 if there were no events
   */
  void caughtUp(long last);

  /**
   * Reports that the subscriber has fallen behind. It is catching up until the next call to {@link
   * #caughtUp}.
   */
  void fellBehind(long last);
}
