package dev.trimaran.events.node.group;

import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.events.core.group.EventSizes;
import dev.trimaran.events.core.group.GroupEvent;
import dev.trimaran.events.core.group.GroupInput;
import dev.trimaran.events.node.budget.Budget;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.budget.Claim;
import dev.trimaran.events.node.filter.NameExpression;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The memory of one running group. Its state machine holds only the {@linkplain GroupEvent#header
 * headers} of its messages. The events themselves are in a cache until their first delivery, and
 * are read again if they are missing. Groups with consumers share both budgets equally.
 */
final class GroupMemory {

  /** The headers that a group may hold for each consumer, however little memory is free. */
  static final int MIN_BYTES_PER_CONSUMER = 4 << 10;

  /** The stacks of a group's two threads, its objects, and its entry in the stored definitions. */
  private static final int GROUP_BYTES = 8 << 10;

  /**
   * Names and filters exist in a running group, and several times while definitions are written.
   */
  private static final int TEXT_COPIES = 6;

  /** Consumers are not disconnected to free less than this. */
  private static final int MIN_RESTART_BYTES = 1 << 20;

  private static final GroupInput.Limit IDLE = new GroupInput.Limit(0, false);

  private final AtomicInteger activeGroups;
  private final MemoryPool calls;
  private final Budget messages;
  private final Claim headers;
  private final MemoryPool readAhead;
  private final Reservation cached;

  /** The events of the source by their places. Invariant: their sizes add up to {@link #cached}. */
  private final TreeMap<Long, GroupEvent> events = new TreeMap<>();

  private int consumers;
  private boolean hadConsumers;

  /** The size of the latest page, as an estimate for the next page. */
  private long pageBytes;

  GroupMemory(CallMemory memory, AtomicInteger activeGroups) {
    this.activeGroups = activeGroups;
    this.calls = memory.account().pool(Purpose.EVENT_CALLS);
    this.messages = memory.messages();
    this.headers = messages.newClaim();
    this.readAhead = memory.account().pool(Purpose.EVENT_READ_AHEAD);
    this.cached = readAhead.newReservation();
  }

  /** Estimates the heap that a group occupies without messages. */
  static long idleBytes(GroupDefinition definition) {
    long filterBytes =
        switch (definition.filter()) {
          case GroupFilter.All _ -> 0;
          case GroupFilter.Prefix prefix -> TEXT_COPIES * EventSizes.ofStrings(prefix.prefixes());
          case GroupFilter.Regex regex ->
              NameExpression.heapBytes(regex.expression())
                  + 2L * TEXT_COPIES * regex.expression().length();
        };
    return GROUP_BYTES + 2L * TEXT_COPIES * definition.key().id().length() + filterBytes;
  }

  /**
   * Records the state of the group, shrinks the cache to its share, and returns the group's limit.
   */
  synchronized GroupInput.Limit update(int connected, long headerBytes) {
    activeGroups.addAndGet(Integer.signum(connected) - Integer.signum(consumers));
    consumers = connected;
    hadConsumers |= connected > 0;
    count(headerBytes);
    long share = cacheShare();
    while (cached.bytes() > share) {
      cached.release(events.pollLastEntry().getValue().bytes());
    }
    return connected == 0
        ? IDLE
        : new GroupInput.Limit(headerLimit(), cached.bytes() + pageBytes <= share);
  }

  void count(long headerBytes) {
    headers.set(headerBytes);
  }

  /** Returns the size of the headers at which a page must end. */
  synchronized long headerRoom() {
    return Math.max(MIN_BYTES_PER_CONSUMER, headerLimit() - headers.bytes());
  }

  /** Returns whether the group must free its headers, by restarting from its checkpoint. */
  synchronized boolean mustRestart() {
    if (!hadConsumers || headers.bytes() <= MIN_BYTES_PER_CONSUMER) {
      return false;
    }
    return consumers == 0
        ? messages.unusedBytes() < messages.limitBytes() / 4
        : calls.excessBytes() > 0 && headers.bytes() > 2 * headerLimit() + MIN_RESTART_BYTES;
  }

  /** Caches as much of a page as fits. */
  synchronized void offer(List<GroupEvent> page) {
    long room = Math.min(cacheShare() - cached.bytes(), readAhead.availableBytes());
    long keptBytes = 0;
    pageBytes = 0;
    for (GroupEvent event : page) {
      pageBytes += event.bytes();
      if (pageBytes <= room) {
        events.put(event.place(), event);
        keptBytes = pageBytes;
      }
    }
    cached.add(keptBytes);
  }

  /** Returns the event for a header, or null if it is not cached. */
  synchronized @Nullable GroupEvent find(GroupEvent header) {
    return header.replayed() ? null : events.get(header.place());
  }

  synchronized void remove(GroupEvent header) {
    GroupEvent event = header.replayed() ? null : events.remove(header.place());
    if (event != null) {
      cached.release(event.bytes());
    }
  }

  void close() {
    update(0, 0);
  }

  private long cacheShare() {
    return consumers == 0 ? 0 : readAhead.allowanceBytes() / activeGroups.get();
  }

  /** One share stays free for the next group that gets a consumer. */
  private long headerLimit() {
    long share = messages.limitBytes() / (activeGroups.get() + 1);
    return Math.max(
        (long) consumers * MIN_BYTES_PER_CONSUMER,
        Math.min(share, headers.bytes() + messages.unusedBytes()));
  }
}
