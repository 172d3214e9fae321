package dev.trimaran.events.core.group;

import dev.trimaran.base.Checks;
import java.util.List;
import java.util.TreeMap;

/**
 * The parked messages, by their revision in the stream that holds them. A replayed message stays in
 * that stream until it is settled, so a restart loses none.
 *
 * <p>{@code first <= next <= stop <= end}; {@code first} may also be -1, after a failure to remove
 * messages.
 */
final class Parking {

  private final int most;
  private final int batch;
  private final TreeMap<Long, Message> held = new TreeMap<>();

  /** The first parked message that still exists. */
  private long first;

  /** The place that the next parked message gets. */
  private long end;

  /** The next message to replay. */
  private long next;

  /** Where the replay ends, exclusive. */
  private long stop;

  /** Messages before this place are removed, settled or not. */
  private long forgotten;

  private boolean reading;
  private boolean truncating;

  Parking(long first, long end, GroupSettings settings) {
    this.first = first;
    this.end = Math.max(first, end);
    this.next = first;
    this.stop = first;
    this.most = settings.historyBufferSize();
    this.batch = settings.readBatchSize();
  }

  void added(long place) {
    end = Math.max(end, place + 1);
  }

  /** How many messages are parked, including those that are being replayed. */
  long count() {
    return end - next + held.size();
  }

  /** When the first held message was recorded. */
  long oldestCreated(long otherwise) {
    return held.isEmpty() ? otherwise : held.firstEntry().getValue().event.created();
  }

  long oldestSince(long otherwise) {
    return held.isEmpty() ? otherwise : held.firstEntry().getValue().since;
  }

  int size() {
    return held.size();
  }

  void replay(long upTo) {
    stop = Math.max(stop, Math.min(upTo, end));
  }

  /** Messages that consumers have at this moment are not delivered again. */
  void forget(long upTo) {
    forgotten = Math.max(forgotten, Math.min(upTo, end));
    next = Math.max(next, forgotten);
    stop = Math.max(stop, next);
  }

  /** Whether the forgotten messages are durably removed. */
  boolean forgot() {
    return !truncating && forgotten <= first;
  }

  /** Whether the parked message at a place still has to be replayed. */
  boolean wanted(long place) {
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

  void truncateDone(boolean done) {
    truncating = false;
    if (!done) {
      first = -1; // so that the next advance() asks again
    }
  }

  void check() {
    Checks.that(first <= next, "only replayed or discarded messages may be removed", first, next);
    Checks.that(next <= stop, "a replay must not pass its end", next, stop);
    Checks.that(stop <= end, "only parked messages may be replayed", stop, end);
  }

  /** Asks for the next messages to replay, and for the removal of settled ones. */
  void advance(List<GroupEffect> effects) {
    if (!reading && next < stop && held.size() + batch <= most) {
      reading = true;
      effects.add(new GroupEffect.ReadParked(next, (int) Math.min(batch, stop - next)));
    }
    long settled = Math.max(forgotten, held.isEmpty() ? next : held.firstKey());
    boolean pause = held.isEmpty() || forgotten > first || settled - first >= most;
    if (!reading && !truncating && settled > first && pause) {
      truncating = true;
      first = settled;
      effects.add(new GroupEffect.TruncateParked(settled));
    }
  }
}
