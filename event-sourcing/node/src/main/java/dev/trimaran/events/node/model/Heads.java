package dev.trimaran.events.node.model;

import dev.trimaran.events.core.model.ScavengePoint;
import dev.trimaran.events.core.stream.Streams;
import java.io.IOException;

/**
 * A thread-safe view of the table of streams, tags and types. The view is consistent with the
 * events that the index has made visible to readers. A call may wait for the disk, and while a
 * batch of commands is being applied.
 */
public interface Heads extends Streams<IOException> {

  /** Returns whether a call would currently return without waiting for a batch. */
  boolean isReady();

  /** Returns the latest scavenge point, without waiting for a batch. */
  ScavengePoint latestScavenge();

  /** Returns the number of streams, including deleted streams. */
  long streamCount();
}
