package dev.trimaran.events.node.memory;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Policy.Part;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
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
 * <p>Every member keeps the encryption keys and the consumer groups in memory. Committed commands
 * are always applied, and every member proposes commands, so every member enforces the lowest limit
 * in the cluster.
 *
 * <p>An erasure may need memory, so erasures have a reserve beyond the limit. It counts from the
 * start of the process, so that a store that was opened with more data than its share has a reserve
 * too.
 */
public final class TableMemory {

  private static final Logger LOG = LoggerFactory.getLogger(TableMemory.class);

  /** The part of the share that is left to the buffers, unless that is more than half. */
  private static final long BUFFER_BYTES = 7L << 20;

  /**
   * The state of a member.
   *
   * @param roomBytes by how much its tables may grow; negative if they exceed the limit
   */
  public record Report(long limitBytes, long roomBytes) {}

  private record Peer(String name, Report report) {}

  private final MemoryAccount account;
  private final MemoryPool pool;
  private final long limitBytes;
  private final long reserveBytes;
  private final Map<NodeId, Peer> peers = new HashMap<>();

  /** The growth of the admitted commands that have not been applied yet. */
  private long pendingBytes;

  private long usedReserveBytes;

  private boolean hasWarned;

  public TableMemory(MemoryAccount account) {
    this.account = account;
    this.pool = account.pool(Purpose.EVENT_DATA);
    long share = account.plan().eventBytes();
    this.limitBytes = Math.max(share - BUFFER_BYTES, share / 2);
    this.reserveBytes = Part.EVENT_TABLE_RESERVE.of(account.plan().workBytes());
  }

  public MemoryAccount account() {
    return account;
  }

  /** Returns a reservation for data that counts toward the limit. */
  public Reservation newReservation() {
    return pool.newReservation();
  }

  // ---- members

  public Report report() {
    return new Report(limitBytes, limitBytes - pool.usedBytes());
  }

  public synchronized void onReport(NodeId member, String name, Report report) {
    peers.put(member, new Peer(name, report));
  }

  /**
   * Keeps the limit of a member that does not respond, because it will have to catch up. A member
   * that has not responded since this node started is assumed to have this node's limit.
   */
  public synchronized void onSilence(NodeId member, String name) {
    Peer last = peers.get(member);
    onReport(
        member,
        name,
        new Report(last == null ? limitBytes : last.report.limitBytes, Long.MAX_VALUE));
  }

  public synchronized void retainMembers(Predicate<NodeId> isRetained) {
    peers.keySet().removeIf(isRetained.negate());
  }

  private long roomBytes(Peer peer) {
    // A member that is catching up reports too much room.
    return Math.min(peer.report.roomBytes, peer.report.limitBytes - pool.usedBytes());
  }

  /** Returns the member with the least room, which may be this node. */
  private Peer fullest() {
    return Stream.concat(Stream.of(new Peer("this node", report())), peers.values().stream())
        .min(Comparator.comparingLong(this::roomBytes))
        .orElseThrow();
  }

  // ---- admission

  /** The permission to propose a command. */
  public final class Grant {

    private final long bytes;

    private Grant(long bytes) {
      this.bytes = bytes;
      pendingBytes += bytes;
    }

    /** Must be called once, after this node has applied the command or the proposal has failed. */
    public void finish() {
      synchronized (TableMemory.this) {
        pendingBytes -= bytes;
      }
    }
  }

  /**
   * Admits a command.
   *
   * @param bytes the memory that the command adds
   * @param mayUseReserve whether the command must succeed in a full store, as an erasure must
   * @throws StoreFullException if the command does not fit
   * @throws RaftException if the command may fit after the commands in progress
   */
  public synchronized Grant admit(long bytes, boolean mayUseReserve) {
    Peer fullest = fullest();
    long room = roomBytes(fullest);
    // The other members admit commands at the same time.
    long ownRoom = room / (pendingBytes == 0 ? 1 : peers.size() + 1);
    if (pendingBytes + bytes <= ownRoom) {
      return new Grant(bytes);
    }
    if (mayUseReserve && usedReserveBytes + bytes <= reserveBytes) {
      usedReserveBytes += bytes;
      return new Grant(0);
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

  private static String describeLimit(Peer peer) {
    return ("the event store rejects new encryption keys, because the memory for event_data on %s is"
            + " limited to %s KiB; restart the nodes with a larger heap")
        .formatted(peer.name, peer.report.limitBytes >> 10);
  }
}
