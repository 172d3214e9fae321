package dev.trimaran.events.core.group;

import dev.trimaran.base.Checks;
import java.util.List;
import java.util.TreeMap;

/**
 * Tracks a consumer group's parked messages, which are the messages in the group's dead-letter
 * stream. A message's <em>place</em> is its revision in that stream.
 *
 * <p>An operator can replay parked messages, which delivers them again. A replayed message stays in
 * the stream until it is <em>settled</em> (acknowledged, skipped or parked again), so a restart
 * cannot lose the message. Settled messages are removed by truncating the start of the stream.
 *
 * <p>Invariant: {@code first <= next <= stop <= end}. After a failed truncation, {@code first} is
 * -1.
 */
final class Parking {

  private final int max;
  private final int batch;
  private final TreeMap<Long, Message> held = new TreeMap<>();

  /** The place of the first parked message that still exists. */
  private long first;

  /** The place that the next parked message will receive. */
  private long end;

  /** The place of the next message to replay. */
  private long next;

  /** The place at which the replay ends, exclusive. */
  private long stop;

  /** Messages before this place are to be removed, whether or not they are settled. */
  private long discarded;

  private boolean reading;
  private boolean truncating;

  Parking(long first, long end, GroupSettings settings) {
    this.first = first;
    this.end = Math.max(first, end);
    this.next = first;
    this.stop = first;
    this.max = settings.historyBufferSize();
    this.batch = settings.readBatchSize();
  }

  void recordParked(long place) {
    end = Math.max(end, place + 1);
  }

  /** Returns the number of parked messages, including messages that are being replayed. */
  long count() {
    return end - next + held.size();
  }

  /**
   * Returns the creation time of the first unsettled replayed message, or {@code defaultValue} if
   * there is none.
   */
  long oldestCreated(long defaultValue) {
    return held.isEmpty() ? defaultValue : held.firstEntry().getValue().event.created();
  }

  long oldestReadAt(long defaultValue) {
    return held.isEmpty() ? defaultValue : held.firstEntry().getValue().readAt;
  }

  int size() {
    return held.size();
  }

  void replay(long upTo) {
    stop = Math.max(stop, Math.min(upTo, end));
  }

  /**
   * Discards the parked messages whose place is less than {@code upTo}. Messages that are currently
   * in flight are not delivered again.
   */
  void discard(long upTo) {
    discarded = Math.max(discarded, Math.min(upTo, end));
    next = Math.max(next, discarded);
    stop = Math.max(stop, next);
  }

  /** Returns whether the discarded messages have been durably removed. */
  boolean isDiscarded() {
    return !truncating && discarded <= first;
  }

  /** Returns whether the parked message at a place has yet to be replayed. */
  boolean isPendingReplay(long place) {
    return place >= next && place < stop;
  }

  void hold(Message message) {
    held.put(message.event.place(), message);
  }

  void settle(Message message) {
    held.remove(message.event.place());
  }

  void readTo(long place) {
    reading = false;
    next = Math.min(stop, Math.max(next, place));
  }

  void truncateDone(boolean succeeded) {
    truncating = false;
    if (!succeeded) {
      first = -1; // makes the next advance() retry the truncation
    }
  }

  void check() {
    Checks.that(first <= next, "only replayed or discarded messages may be removed", first, next);
    Checks.that(next <= stop, "a replay must not pass its end", next, stop);
    Checks.that(stop <= end, "only parked messages may be replayed", stop, end);
  }

  /** Adds effects that read the next messages to replay and that remove settled messages. */
  void advance(boolean mayRead, List<GroupEffect> effects) {
    if (mayRead && !reading && next < stop && held.size() + batch <= max) {
      reading = true;
      effects.add(new GroupEffect.ReadParked(next, (int) Math.min(batch, stop - next)));
    }
    long settled = Math.max(discarded, held.isEmpty() ? next : held.firstKey());
    boolean shouldTruncate = held.isEmpty() || discarded > first || settled - first >= max;
    if (!reading && !truncating && settled > first && shouldTruncate) {
      truncating = true;
      first = settled;
      effects.add(new GroupEffect.TruncateParked(settled));
    }
  }
}
