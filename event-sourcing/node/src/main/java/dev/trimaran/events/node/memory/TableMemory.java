package dev.trimaran.events.node.memory;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPlan;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.events.core.model.Growth;
import dev.trimaran.events.node.model.StoreFullException;
import dev.trimaran.raft.node.RaftException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the event store's data in memory, and decides whether a new command may add to it. This
 * class is thread-safe.
 *
 * <p><em>Tables</em> grow with the history, and have a limit. <em>Windows</em>, such as the recent
 * IDs and the open index segment, have a bounded size but grow with every append, so they are never
 * a reason for a rejection. Committed commands are always applied. Every member proposes commands,
 * so every member enforces the lowest limit in the cluster.
 *
 * <p>A deletion frees no memory, but needs some. Deletions and system streams therefore have a
 * reserve beyond the limit. It counts from the start of the process, so that a store that was
 * opened with more data than its share has a reserve too.
 */
public final class TableMemory {

  private static final Logger LOG = LoggerFactory.getLogger(TableMemory.class);

  /** The usual maximum size of the windows. They get at most half of the share. */
  private static final long WINDOW_BYTES = 7L << 20;

  /**
   * The state of a member.
   *
   * @param roomBytes by how much its tables may grow; negative if they exceed the limit
   * @param isExhausted whether even the index of further events would endanger the member
   */
  public record Report(long limitBytes, long roomBytes, boolean isExhausted) {}

  private final MemoryAccount account;
  private final MemoryPool pool;
  private final long limitBytes;
  private final long reserveBytes;
  private final Map<NodeId, Report> peers = new HashMap<>();

  /** The combination of the worst values in {@link #peers}. */
  private Report worstPeer = new Report(Long.MAX_VALUE, Long.MAX_VALUE, false);

  /** The part of the pool that is not tables. */
  private long windowBytes;

  /** The growth of the admitted commands that have not been applied yet. */
  private long pendingBytes;

  /** The terms of full index segments, which are freed as soon as their files are written. */
  private long sealingBytes;

  private long usedReserveBytes;

  /** The terms that the open index segment has received beyond the limit. */
  private long extraTermBytes;

  private boolean hasWarned;

  public TableMemory(MemoryAccount account) {
    this.account = account;
    this.pool = account.pool(Purpose.EVENT_DATA);
    long share = account.plan().eventBytes();
    this.limitBytes = Math.max(share - WINDOW_BYTES, share / 2);
    this.reserveBytes = account.plan().workBytes() / 8;
  }

  /** Creates an instance with an account of its own, for use outside a running node. */
  public static TableMemory standalone() {
    return new TableMemory(MemoryAccount.forRoles(Purpose.EVENT_DATA));
  }

  public MemoryAccount account() {
    return account;
  }

  /** The memory of one data structure. */
  public final class Gauge implements AutoCloseable {

    private final Reservation reservation = pool.newReservation();
    private long ownWindowBytes;

    private Gauge() {}

    public void set(long tables, long windows) {
      synchronized (TableMemory.this) {
        reservation.set(tables + windows);
        long counted = Math.min(windows, reservation.bytes()); // nothing once it is closed
        windowBytes += counted - ownWindowBytes;
        ownWindowBytes = counted;
        if (tableBytes() > limitBytes) {
          warnOnce();
        }
      }
    }

    @Override
    public void close() {
      synchronized (TableMemory.this) {
        set(0, 0);
        reservation.close();
      }
    }
  }

  public Gauge newGauge() {
    return new Gauge();
  }

  public synchronized long tableBytes() {
    return pool.usedBytes() - windowBytes;
  }

  public synchronized void onSegmentStarted() {
    extraTermBytes = 0;
  }

  public synchronized void setSealingBytes(long bytes) {
    sealingBytes = bytes;
  }

  // ---- members

  public synchronized Report report() {
    long room = limitBytes - tableBytes();
    MemoryPlan plan = account.plan();
    long excess = account.usedBytes(Purpose.Kind.DATA) - plan.dataBytes();
    return new Report(limitBytes, room, -room > 2 * reserveBytes && excess > plan.workBytes() / 2);
  }

  public synchronized void onReport(NodeId member, Report report) {
    peers.put(member, report);
    combineReports();
  }

  /** Keeps only the limit of a member that does not respond, because it will have to catch up. */
  public synchronized void onSilence(NodeId member) {
    peers.computeIfPresent(
        member, (unused, last) -> new Report(last.limitBytes, Long.MAX_VALUE, false));
    combineReports();
  }

  public synchronized void retainMembers(Predicate<NodeId> isRetained) {
    peers.keySet().removeIf(isRetained.negate());
    combineReports();
  }

  private void combineReports() {
    worstPeer =
        new Report(
            peers.values().stream().mapToLong(Report::limitBytes).min().orElse(Long.MAX_VALUE),
            peers.values().stream().mapToLong(Report::roomBytes).min().orElse(Long.MAX_VALUE),
            peers.values().stream().anyMatch(Report::isExhausted));
  }

  private long roomBytes() {
    return Math.min(Math.min(limitBytes, worstPeer.limitBytes) - tableBytes(), worstPeer.roomBytes);
  }

  // ---- admission

  /** The permission to propose a command. */
  public final class Grant {

    private final long bytes;
    private final long fromReserve;

    private Grant(long bytes, long fromReserve) {
      this.bytes = bytes;
      this.fromReserve = fromReserve;
      pendingBytes += bytes;
      usedReserveBytes += fromReserve;
    }

    /** Must be called once, after this node has applied the command or the proposal has failed. */
    public void finish(boolean mayHaveGrown) {
      synchronized (TableMemory.this) {
        pendingBytes -= bytes;
        if (!mayHaveGrown) {
          usedReserveBytes -= fromReserve;
        }
      }
    }
  }

  /**
   * Admits a command without an exact estimate, or returns null if the limit is too near for that.
   */
  public synchronized @Nullable Grant tryAdmit(long upperBoundBytes) {
    return pendingBytes + upperBoundBytes <= (roomBytes() - sealingBytes) / 8
        ? new Grant(upperBoundBytes, 0)
        : null;
  }

  /** Returns a growth above which {@link #admit} rejects every command. */
  public synchronized long maxGrowthBytes() {
    return Math.max(roomBytes(), 2 * reserveBytes);
  }

  /**
   * Admits a command.
   *
   * @param isEssential whether the command writes only tombstones, metadata or system streams
   * @throws StoreFullException if the command does not fit
   * @throws RaftException if the command may fit after the commands in progress
   */
  public synchronized Grant admit(Growth growth, boolean isEssential) {
    long room = roomBytes();
    long bytes = growth.total();
    // The other members admit commands at the same time.
    long ownRoom = (room - sealingBytes) / (pendingBytes == 0 ? 1 : peers.size() + 1);
    if (pendingBytes + bytes <= ownRoom) {
      return new Grant(bytes, 0);
    }
    boolean isStopped = !isEssential && (worstPeer.isExhausted || report().isExhausted);
    if (!isStopped && fitsReserve(growth, isEssential)) {
      extraTermBytes += growth.terms();
      return new Grant(0, growth.system() + growth.deletion());
    }
    pool.countDenial();
    if (bytes <= room) {
      throw new RaftException(
          RaftException.Reason.OVERLOADED,
          "concurrent appends need the rest of the memory for event_data; try again");
    }
    warnOnce();
    throw new StoreFullException(describeLimit());
  }

  /** System streams leave half of the reserve to deletions. */
  private boolean fitsReserve(Growth growth, boolean isEssential) {
    long reserve = growth.system() == 0 ? reserveBytes : reserveBytes / 2;
    long termReserve = isEssential ? reserveBytes / 2 : reserveBytes / 4;
    return growth.ordinary() == 0
        && growth.system() + growth.deletion() <= Math.max(0, reserve - usedReserveBytes)
        && growth.terms() <= Math.max(0, termReserve - extraTermBytes);
  }

  private void warnOnce() {
    if (!hasWarned) {
      hasWarned = true;
      LOG.warn("{}", describeLimit());
    }
  }

  private String describeLimit() {
    String member =
        peers.entrySet().stream()
            .filter(peer -> peer.getValue().limitBytes < limitBytes)
            .min(Comparator.comparingLong(peer -> peer.getValue().limitBytes))
            .map(peer -> peer.getKey().toString())
            .orElse("this node");
    return "the event store rejects writes that add too much to its tables of streams,"
        + " event types, tags and encryption keys: they use "
        + (tableBytes() >> 10)
        + " KiB, and the memory for event_data on "
        + member
        + " limits them to "
        + (Math.min(limitBytes, worstPeer.limitBytes) >> 10)
        + " KiB; restart the nodes with a larger heap";
  }
}
