package dev.trimaran.events.node.memory;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.events.core.model.Growth;
import dev.trimaran.events.node.model.StoreFullException;
import dev.trimaran.raft.node.RaftException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a command may add to the data that members keep in memory. This class is
 * thread-safe.
 *
 * <p>Every member keeps the encryption keys and the consumer groups in memory. A <em>legacy</em>
 * member, which runs release 0.6.0, also keeps all streams and tags there. Committed commands are
 * always applied, and every member proposes commands, so every member enforces the lowest limit in
 * the cluster.
 *
 * <p>An erasure may need memory, and on a legacy member so do deletions and system streams. They
 * therefore have a reserve beyond the limit. It counts from the start of the process, so that a
 * store that was opened with more data than its share has a reserve too.
 */
public final class TableMemory {

  private static final Logger LOG = LoggerFactory.getLogger(TableMemory.class);

  /** The part of the share that is left to the buffers, unless that is more than half. */
  private static final long BUFFER_BYTES = 7L << 20;

  /**
   * The state of a member.
   *
   * @param roomBytes by how much its tables may grow; negative if they exceed the limit
   * @param isExhausted whether even the index of further events would endanger a legacy member
   */
  public record Report(long limitBytes, long roomBytes, boolean isExhausted, boolean isLegacy) {

    /** The state of a member before release 0.6.0. */
    public static final Report UNLIMITED = new Report(Long.MAX_VALUE, Long.MAX_VALUE, false, false);
  }

  /**
   * Another member.
   *
   * @param maxLegacyBytes the {@link #legacyBytes} at which a legacy member is full
   * @param writtenBefore the {@link #writtenBytes} when the report last changed
   */
  private record Peer(String name, Report report, long maxLegacyBytes, long writtenBefore) {}

  private final MemoryAccount account;
  private final MemoryPool pool;
  private final long limitBytes;
  private final long reserveBytes;
  private final Map<NodeId, Peer> peers = new HashMap<>();
  private volatile boolean hasLegacyMember;

  private volatile long legacyStreamBytes;
  private volatile long legacyOtherBytes;

  /** The growth of the admitted commands that have not been applied yet. */
  private long pendingBytes;

  /** The growth of all admitted commands that have been applied. */
  private long writtenBytes;

  private long usedReserveBytes;

  private boolean hasWarned;

  public TableMemory(MemoryAccount account) {
    this.account = account;
    this.pool = account.pool(Purpose.EVENT_DATA);
    long share = account.plan().eventBytes();
    this.limitBytes = Math.max(share - BUFFER_BYTES, share / 2);
    this.reserveBytes = Part.EVENT_TABLE_RESERVE.of(account.plan().workBytes());
  }

  /** Creates an instance with an account of its own, for use outside a running node. */
  public static TableMemory standalone() {
    return new TableMemory(MemoryAccount.forRoles(Purpose.EVENT_DATA));
  }

  public MemoryAccount account() {
    return account;
  }

  /** Returns a reservation for data that counts toward the limit. */
  public Reservation newReservation() {
    return pool.newReservation();
  }

  /**
   * Records the memory that a legacy member needs for the applied entries.
   *
   * @param streamBytes the exact part
   * @param otherBytes an upper bound for the rest, which never decreases
   */
  public void setLegacyBytes(long streamBytes, long otherBytes) {
    legacyStreamBytes = streamBytes;
    legacyOtherBytes = otherBytes;
  }

  private long legacyBytes() {
    return pool.usedBytes() + legacyStreamBytes + legacyOtherBytes;
  }

  // ---- members

  public Report report() {
    return new Report(limitBytes, limitBytes - pool.usedBytes(), false, false);
  }

  /** Returns whether commands with events need {@link #admit}. */
  public boolean hasLegacyMember() {
    return hasLegacyMember;
  }

  /** Each report corrects the upper bound, which then has to cover only the growth since. */
  public synchronized void onReport(NodeId member, String name, Report report) {
    Peer last = peers.get(member);
    long before = last != null && last.report.equals(report) ? last.writtenBefore : writtenBytes;
    // A member that applies nothing repeats its report, while all other members use up that room.
    long unreported = (writtenBytes - before) * peers.size();
    // A member that is catching up also reports too much room.
    long room =
        Math.min(
            report.roomBytes - unreported,
            report.limitBytes - pool.usedBytes() - legacyStreamBytes);
    peers.put(member, new Peer(name, report, report.isLegacy ? legacyBytes() + room : 0, before));
    onPeersChanged();
  }

  /**
   * Keeps the limit of a member that does not respond, because it will have to catch up. A member
   * that has not responded since this node started is assumed to have this node's limit.
   *
   * @param mayBeLegacy whether the member last started with a release before 0.7.0
   */
  public synchronized void onSilence(NodeId member, String name, boolean mayBeLegacy) {
    Peer last =
        peers.getOrDefault(
            member, new Peer(name, new Report(limitBytes, 0, false, true), limitBytes, 0));
    var report =
        new Report(
            last.report.limitBytes, Long.MAX_VALUE, false, mayBeLegacy && last.report.isLegacy);
    peers.put(member, new Peer(name, report, last.maxLegacyBytes, 0));
    onPeersChanged();
  }

  public synchronized void retainMembers(Predicate<NodeId> isRetained) {
    peers.keySet().removeIf(isRetained.negate());
    onPeersChanged();
  }

  private void onPeersChanged() {
    hasLegacyMember = peers.values().stream().anyMatch(peer -> peer.report.isLegacy);
  }

  private long roomBytes(Peer peer) {
    return peer.report.isLegacy
        ? peer.maxLegacyBytes - legacyBytes()
        : Math.min(peer.report.roomBytes, peer.report.limitBytes - pool.usedBytes());
  }

  /** Returns the member with the least room, which may be this node. */
  private Peer fullest() {
    return Stream.concat(Stream.of(new Peer("this node", report(), 0, 0)), peers.values().stream())
        .min(Comparator.comparingLong(this::roomBytes))
        .orElseThrow();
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
        if (mayHaveGrown) {
          writtenBytes += bytes;
        } else {
          usedReserveBytes -= fromReserve;
        }
      }
    }
  }

  /**
   * Admits a command.
   *
   * @param isEssential whether the command writes only tombstones, metadata or system streams
   * @throws StoreFullException if the command does not fit
   * @throws RaftException if the command may fit after the commands in progress
   */
  public synchronized Grant admit(Growth growth, boolean isEssential) {
    Peer fullest = fullest();
    long room = roomBytes(fullest);
    long bytes = growth.total();
    // The other members admit commands at the same time.
    long ownRoom = room / (pendingBytes == 0 ? 1 : peers.size() + 1);
    if (pendingBytes + bytes <= ownRoom) {
      return new Grant(bytes, 0);
    }
    boolean isStopped =
        !isEssential && peers.values().stream().anyMatch(peer -> peer.report.isExhausted);
    if (!isStopped && fitsReserve(growth)) {
      return new Grant(0, growth.system() + growth.deletion());
    }
    pool.countDenial();
    if (bytes <= room) {
      throw new RaftException(
          RaftException.Reason.OVERLOADED,
          "concurrent appends need the rest of the memory for event_data; try again");
    }
    String message = describeLimit(fullest);
    if (!hasWarned) {
      hasWarned = true;
      LOG.warn("{}", message);
    }
    throw new StoreFullException(message);
  }

  /** System streams leave half of the reserve to deletions. */
  private boolean fitsReserve(Growth growth) {
    long reserve = growth.system() == 0 ? reserveBytes : reserveBytes / 2;
    return growth.ordinary() == 0
        && growth.system() + growth.deletion() <= Math.max(0, reserve - usedReserveBytes);
  }

  private static String describeLimit(Peer peer) {
    String limit =
        "the memory for event_data on "
            + peer.name
            + " is limited to "
            + (peer.report.limitBytes >> 10)
            + " KiB";
    return peer.report.isLegacy
        ? "the event store rejects new streams, event types, tags and encryption keys, because"
            + " release 0.6.0 keeps them in memory, and "
            + limit
            + "; upgrade that member, or remove it"
        : "the event store rejects new encryption keys, because "
            + limit
            + "; restart the nodes with a larger heap";
  }
}
