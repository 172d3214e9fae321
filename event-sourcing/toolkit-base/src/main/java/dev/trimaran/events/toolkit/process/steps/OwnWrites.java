package dev.trimaran.events.toolkit.process.steps;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.worker.contention.SharedCheck;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The steps and commands that a process manager has written since its last checkpoint. A failover
 * can lose them while it keeps the events that caused them, and a checkpoint must then not pass
 * those events.
 *
 * <p>PostgreSQL and Trimaran's store reject a client that has seen a lost event, so they never get
 * such a checkpoint. This class serves the logs without such a guard, such as an application's own.
 * It is thread-safe.
 */
public final class OwnWrites {

  /** Other events lie between the writes. A page reads at most this many events for each write. */
  private static final int EVENTS_PER_WRITE = 8;

  public record Write(long position, UUID id) {}

  private static final Comparator<Write> ORDER =
      Comparator.comparingLong(Write::position).thenComparing(Write::id);

  private final EventLog log;
  private final SharedCheck leaseCheck = new SharedCheck(Duration.ofSeconds(2));
  private final Set<Write> unsaved = new ConcurrentSkipListSet<>(ORDER);

  /** The unsaved writes by process. No set is empty. */
  private final Map<String, NavigableSet<Write>> byProcess = new ConcurrentHashMap<>();

  /** The last write of the lease. As long as the log has it, the log has all earlier steps. */
  private volatile Write lease;

  public OwnWrites(EventLog log, Write claim) {
    this.log = log;
    this.lease = claim;
  }

  public void add(String process, long position, UUID id) {
    var write = new Write(position, id);
    unsaved.add(write);
    byProcess.compute(
        process,
        (key, known) -> {
          NavigableSet<Write> own = known == null ? new ConcurrentSkipListSet<>(ORDER) : known;
          own.add(write);
          return own;
        });
  }

  public void addLastEvent(String process, String stream) {
    for (RecordedEvent event :
        log.read(Read.stream(stream).upToDate().backwards().atMost(1)).events()) {
      if (!stream.startsWith("$") && !event.type().startsWith("$")) {
        add(process, event.position(), event.id());
      }
    }
  }

  /**
   * Returns whether the log has lost a step or a command of a process that has just been read.
   *
   * @param confirmedBefore the position after the cached step that the read has found, or 0
   */
  public boolean isLost(String process, long confirmedBefore) {
    // The newest write proves nothing about the others: a command can be stored after its step was
    // lost.
    List<Write> unconfirmed =
        byProcess.getOrDefault(process, Collections.emptyNavigableSet()).descendingSet().stream()
            .takeWhile(write -> write.position() >= confirmedBefore)
            .toList()
            .reversed();
    // A concurrent checkpoint can empty the set, but replaces the lease first.
    if (unconfirmed.isEmpty() && confirmedBefore == 0) {
      return !leaseCheck.passes(() -> areStored(List.of(lease)));
    }
    return !areStored(unconfirmed);
  }

  /** Returns whether another instance has written an event since this one last wrote the lease. */
  public boolean isFromFormerHolder(long position, UUID id) {
    return !unsaved.contains(new Write(position, id)) && position > lease.position();
  }

  /**
   * Returns the unsaved writes and the checkpoint that proves all others, in the order of the log.
   */
  public List<Write> withCheckpoint() {
    Set<Write> all = new TreeSet<>(ORDER);
    all.addAll(unsaved());
    all.add(lease);
    return List.copyOf(all);
  }

  /** Returns the writes in the order of the log. */
  public List<Write> unsaved() {
    return List.copyOf(unsaved);
  }

  /** Discards writes that precede a checkpoint, because the log cannot lose them and keep that. */
  public void saved(List<Write> writes, Write checkpoint) {
    lease = checkpoint;
    writes.forEach(unsaved::remove);
    for (String process : byProcess.keySet()) {
      byProcess.computeIfPresent(
          process,
          (key, own) -> {
            own.retainAll(unsaved);
            return own.isEmpty() ? null : own;
          });
    }
  }

  public boolean areStored(List<Write> writes) {
    if (writes.stream().map(Write::position).distinct().count() < writes.size()) {
      return false; // A position was reused.
    }
    Set<Write> found = new HashSet<>();
    for (Write write : writes) {
      if (!found.contains(write)) {
        long span =
            Math.min(
                writes.getLast().position() + 1 - write.position(),
                (long) EVENTS_PER_WRITE * writes.size());
        read(log, write.position(), span)
            .events()
            .forEach(event -> found.add(new Write(event.position(), event.id())));
        if (!found.contains(write)) {
          return false;
        }
      }
    }
    return true;
  }

  public boolean isLeaseReplaced() {
    return isReplaced(lease);
  }

  /** Checks an older write, which a scavenge may have removed. */
  public boolean isReplaced(Write write) {
    return isReplaced(log, write);
  }

  public static boolean isReplaced(EventLog log, Write write) {
    Page page = read(log, write.position(), 1);
    return page.last() < write.position()
        || page.events().stream()
            .anyMatch(
                event -> event.position() == write.position() && !event.id().equals(write.id()));
  }

  private static Page read(EventLog log, long from, long events) {
    return log.read(
        Read.matching(EventQuery.ALL)
            .upToDate()
            .from(from)
            .atMost(Math.clamp(events, 1, Read.MAX_EVENTS)));
  }
}
