package dev.trimaran.events.core.group;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.model.PlantedBug;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks a consumer group's progress through its source stream, and decides when to save that
 * progress in a checkpoint.
 *
 * <p>The group holds a message in memory until the message is <em>settled</em>: acknowledged,
 * skipped, or moved to the dead-letter stream. A message's <em>place</em> is its revision in the
 * source stream, or its position if the source is {@code $all}.
 *
 * <p>The checkpoint always precedes the first unsettled message: {@code written <= place() < next}.
 */
final class GroupProgress {

  /**
   * The number of events that the group may advance past before a checkpoint is due. Events that
   * the group's filter excludes count too.
   */
  private static final int MAX_SCANNED_EVENTS = 1_000;

  /**
   * The minimum time between a checkpoint and an extra one written only to save changed retry
   * counts, in milliseconds.
   */
  private static final long RETRY_COUNT_CHECKPOINT_INTERVAL_MS = 100;

  private final GroupSettings settings;
  private final boolean checkpointBeforeHandled;
  private final TreeMap<Long, Message> held = new TreeMap<>();

  /** Retry counts from the last checkpoint, for messages that have not been read again yet. */
  private final Map<Long, Integer> restoredRetries;

  /** The place at which the next read starts. */
  private long next;

  /** The place of the latest checkpoint. The write of that checkpoint may still be in progress. */
  private long written;

  private long lastCheckpointAt;
  private int settled;
  private boolean retriesChanged;
  private boolean writing;

  GroupProgress(GroupSettings settings, GroupCheckpoint from, long now, Set<PlantedBug> bugs) {
    this.settings = settings;
    this.checkpointBeforeHandled = bugs.contains(PlantedBug.CHECKPOINT_BEFORE_HANDLED);
    this.restoredRetries = new HashMap<>(from.retries());
    this.next = from.place() + 1;
    this.written = from.place();
    this.lastCheckpointAt = now;
  }

  long next() {
    return next;
  }

  void readTo(long place) {
    next = place;
    restoredRetries.keySet().removeIf(at -> at < place);
  }

  /** Returns the retry count that the last checkpoint recorded for the message at a place. */
  int retriesAt(long place) {
    return restoredRetries.getOrDefault(place, 0);
  }

  void hold(Message message) {
    held.put(message.event.place(), message);
  }

  void settle(Message message) {
    held.remove(message.event.place());
    settled++;
  }

  void markRetriesChanged() {
    retriesChanged = true;
  }

  int size() {
    return held.size();
  }

  long written() {
    return written;
  }

  /** Returns the place up to which all messages are settled. */
  long place() {
    return (held.isEmpty() || checkpointBeforeHandled ? next : held.firstKey()) - 1;
  }

  /** Returns the creation time of the first held message. */
  long oldestCreated(long defaultValue) {
    return held.isEmpty() ? defaultValue : held.firstEntry().getValue().event.created();
  }

  long oldestReadAt(long defaultValue) {
    return held.isEmpty() ? defaultValue : held.firstEntry().getValue().readAt;
  }

  void check() {
    Checks.that(
        written <= place(), "the checkpoint must be below the held messages", written, place());
    Checks.that(place() < next, "held messages must be below the read position", place(), next);
  }

  /** Requests a checkpoint if one is due. */
  void checkpoint(long now, List<GroupEffect> effects) {
    if (writing) {
      return;
    }
    long place = place();
    boolean intervalElapsed = now - lastCheckpointAt >= settings.checkpointAfterMs();
    boolean moved = place > written;
    boolean full =
        settled >= settings.maxCheckpointCount()
            || place - written >= Math.max(MAX_SCANNED_EVENTS, settings.maxCheckpointCount());
    boolean enough = settled >= Math.max(1, settings.minCheckpointCount());
    boolean retriesDue =
        intervalElapsed || now - lastCheckpointAt >= RETRY_COUNT_CHECKPOINT_INTERVAL_MS;
    if ((moved && (full || (intervalElapsed && enough))) || (retriesChanged && retriesDue)) {
      writing = true;
      retriesChanged = false;
      settled = 0;
      lastCheckpointAt = now;
      written = place;
      effects.add(new GroupEffect.WriteCheckpoint(new GroupCheckpoint(place, retries())));
    }
  }

  private Map<Long, Integer> retries() {
    Map<Long, Integer> retries = new HashMap<>(restoredRetries);
    held.forEach((place, message) -> {
      if (message.retries > 0) {
        retries.put(place, message.retries);
      }
    });
    return retries;
  }

  void checkpointDone(boolean done) {
    writing = false;
    if (!done) {
      retriesChanged = true; // the next checkpoint will include these retry counts
    }
  }
}
