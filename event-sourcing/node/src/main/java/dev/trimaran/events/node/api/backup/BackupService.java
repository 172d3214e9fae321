package dev.trimaran.events.node.api.backup;

import com.google.protobuf.UnsafeByteOperations;
import dev.trimaran.base.memory.HeapSizes;
import dev.trimaran.events.client.backup.BackupGrpc;
import dev.trimaran.events.client.backup.Entries;
import dev.trimaran.events.client.backup.Goal;
import dev.trimaran.events.client.backup.LogEntry;
import dev.trimaran.events.client.backup.ReadLogReq;
import dev.trimaran.events.client.backup.ReadLogResp;
import dev.trimaran.events.core.model.ScavengePoint;
import dev.trimaran.events.node.api.call.EventServices;
import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.events.node.api.reply.MeteredSender;
import dev.trimaran.events.node.api.reply.Replies;
import dev.trimaran.events.node.budget.CallMemory;
import dev.trimaran.events.node.budget.Claim;
import dev.trimaran.events.node.model.Heads;
import dev.trimaran.events.node.model.ReadBarrier;
import dev.trimaran.events.node.model.ReadMeter;
import dev.trimaran.events.node.storage.EventIndex;
import dev.trimaran.events.node.storage.IndexView;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.node.LogReader;
import dev.trimaran.raft.node.wal.LargeCommand;
import dev.trimaran.raft.node.wal.PartialLog;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Streams the log to backup clients. A backup is a prefix of the committed log, so it is consistent
 * even while appends continue. Any node can serve a backup, and a client that loses its connection
 * can resume on another node.
 *
 * <p>A scavenge (the cleanup of deleted events) can start during a backup and remove data from
 * entries that have not been sent yet. The deletions that justify this removal may have been logged
 * after the backup's planned end. In that case, restoring the backup would produce streams that
 * appear undeleted but have lost their events and ACLs. To prevent this, the backup is extended to
 * the current end of the log whenever a scavenge has started in the meantime.
 */
public final class BackupService extends BackupGrpc.BackupImplBase {

  private static final int PAGE_ENTRIES = 4096;
  private static final int ENTRY_BYTES = 128;
  private static final int PAGE_BYTES = 1 << 20;
  private static final long CATCH_UP_TIMEOUT_SECONDS = 10;

  private final LogReader log;
  private final EventIndex index;
  private final Heads heads;
  private final ReadBarrier barrier;
  private final CallMemory memory;
  private final long clusterId;

  /**
   * Creates the service.
   *
   * @param index the index of {@code log}
   * @param heads the current state of each stream on this node
   */
  public BackupService(
      LogReader log, EventIndex index, Heads heads, EventServices services, long clusterId) {
    this.log = log;
    this.index = index;
    this.heads = heads;
    this.barrier = services.barrier();
    this.memory = services.memory();
    this.clusterId = clusterId;
  }

  @Override
  public void read(ReadLogReq request, StreamObserver<ReadLogResp> observer) {
    var out = new MeteredSender<>(observer, memory);
    Replies.inBackground(
        () -> memory.subscriber(2L * request.getSerializedSize()),
        out::fail,
        () -> run(request, out));
  }

  private void run(ReadLogReq request, MeteredSender<ReadLogResp> out) {
    try {
      barrier.reached().get(CATCH_UP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
      send(resumePoint(request), out);
      out.complete();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      out.fail(Status.UNAVAILABLE.withDescription("the node is stopping").asRuntimeException());
    } catch (TimeoutException e) {
      out.fail(Failures.notLeader(null));
    } catch (ExecutionException e) {
      out.fail(Failures.of(e.getCause() == null ? e : e.getCause()));
    } catch (IOException e) {
      // Another node may have an undamaged copy.
      out.fail(
          Status.UNAVAILABLE
              .withDescription("this node cannot read its log: " + e.getMessage())
              .asRuntimeException());
    } catch (RuntimeException e) {
      out.fail(Failures.of(e));
    }
  }

  private BackupResumePoint resumePoint(ReadLogReq request)
      throws IOException, InterruptedException {
    if (request.getResume().isEmpty()) {
      return BackupResumePoint.first(clusterId);
    }
    BackupResumePoint resumePoint = BackupResumePoint.decode(request.getResume().toByteArray());
    if (resumePoint == null) {
      throw Failures.invalid("the resume point of the backup is malformed");
    }
    if (resumePoint.clusterId() != clusterId || !isInLog(resumePoint)) {
      throw Status.FAILED_PRECONDITION
          .withDescription(
              "the backup belongs to another event store, or to an earlier store at this address;"
                  + " start a new backup in an empty directory")
          .asRuntimeException();
    }
    return resumePoint;
  }

  private void send(BackupResumePoint from, MeteredSender<ReadLogResp> out)
      throws IOException, InterruptedException {
    BackupResumePoint resumePoint = from;
    long scavengeRevision;
    do {
      // Read the revision before sending. The entries sent next then include every scavenge up to
      // that revision.
      scavengeRevision = scavengeRevision();
      resumePoint = sendAvailableEntries(resumePoint, out);
    } while (scavengeRevision != scavengeRevision());
  }

  /**
   * Returns the revision of the event that started the latest scavenge. The value changes before
   * that scavenge removes anything.
   */
  private long scavengeRevision() throws IOException {
    return heads.head(ScavengePoint.STREAM).state().revision();
  }

  private BackupResumePoint sendAvailableEntries(
      BackupResumePoint from, MeteredSender<ReadLogResp> out)
      throws IOException, InterruptedException {
    IndexView view = index.view();
    long next = view.next();
    // Stop at the entry that holds the last event. Later entries did not change the state.
    long last = next == 0 ? 0 : view.segmentAt(next - 1).locations(next - 1, 1).entry(next - 1);
    out.awaitReady();
    out.confirm(
        ReadLogResp.newBuilder()
            .setGoal(
                Goal.newBuilder()
                    .setClusterId(clusterId)
                    .setLastIndex(Math.max(last, from.next() - 1))
                    .setNextPosition(next))
            .build());
    BackupResumePoint resumePoint = from;
    while (resumePoint.next() <= last) {
      int max = (int) Math.min(PAGE_ENTRIES, last - resumePoint.next() + 1);
      resumePoint = sendPage(resumePoint, max, out);
    }
    return resumePoint;
  }

  private BackupResumePoint sendPage(
      BackupResumePoint from, int max, MeteredSender<ReadLogResp> out)
      throws IOException, InterruptedException {
    out.awaitReady();
    try (Claim claim = memory.pages().newClaim()) {
      List<Entry> entries =
          claim.read(
              PAGE_BYTES,
              bytes -> read(from.next(), Math.min(max, bytes / ENTRY_BYTES), bytes),
              found -> found.stream().mapToLong(entry -> heapBytes(entry.data().length)).sum(),
              out::isCancelled);
      BackupResumePoint next = from.after(entries);
      var page = Entries.newBuilder().setResume(UnsafeByteOperations.unsafeWrap(next.encode()));
      entries.forEach(entry -> page.addEntries(message(entry)));
      ReadLogResp response = ReadLogResp.newBuilder().setEntries(page).build();
      out.send(response, response.getSerializedSize());
      return next;
    }
  }

  private boolean isInLog(BackupResumePoint point) throws IOException, InterruptedException {
    if (point.next() > log.lastIndex() + 1) {
      return false;
    }
    try (Claim claim = memory.pages().newClaim()) {
      return point.index() == 0
          || claim.<Boolean>read(
              1,
              bytes -> point.endsWith(read(point.index(), 1, bytes).getFirst()),
              matches -> 0,
              Context.current()::isCancelled);
    }
  }

  /** Reads small entries or one large entry, and meters them before they are allocated. */
  private List<Entry> read(long from, int max, int maxBytes) throws IOException {
    ReadMeter.reserve(2L * maxBytes + PartialLog.MAX_SMALL_BYTES + LargeCommand.HEAP_BYTES);
    if (!(log instanceof PartialLog partial)) {
      return log.read(from, max, maxBytes);
    }
    List<Entry> small = partial.readSmall(from, max, maxBytes);
    if (!small.isEmpty()) {
      return small;
    }
    ReadMeter.release(2L * maxBytes);
    try (LargeCommand command = partial.open(from)) {
      ReadMeter.reserve(heapBytes(command.size()));
    }
    return List.of(log.read(from));
  }

  private static long heapBytes(long entryBytes) {
    return ENTRY_BYTES + HeapSizes.ofArray(entryBytes);
  }

  private static LogEntry message(Entry entry) {
    return LogEntry.newBuilder()
        .setIndex(entry.index())
        .setTerm(entry.term())
        .setKind(entry.kind().ordinal())
        .setData(UnsafeByteOperations.unsafeWrap(entry.data()))
        .build();
  }
}
