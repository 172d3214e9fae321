package dev.trimaran.operations.importer.etcd;

import com.google.protobuf.ByteString;
import dev.trimaran.client.kv.EtcdError;
import dev.trimaran.operations.importer.job.ImportJob;
import dev.trimaran.operations.importer.model.ImportReport;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * Writes keys to the target in batched transactions. No API reports the target's limits on the size
 * of a request, so the writer starts with etcd's defaults and halves a batch that is rejected.
 */
final class TargetWriter {

  private static final int MAX_PENDING_KEYS = 4096;
  private static final int MAX_PENDING_BYTES = 4 << 20;

  private final Store target;
  private final LeaseMirror leases;
  private final Guards guards;
  private final ImportReport report;
  private final boolean skipsUnsupported;

  /** One operation for each key, so that the batches of a flush may be applied in any order. */
  private final Map<ByteString, RequestOp> pending = new LinkedHashMap<>();

  private final List<KeyValue> pendingPuts = new ArrayList<>();
  private long pendingBytes;
  private final AtomicInteger maxBatchOperations = new AtomicInteger(128);
  private final AtomicInteger maxBatchBytes = new AtomicInteger(1 << 20);
  private final AtomicInteger minSkippedBytes = new AtomicInteger(Integer.MAX_VALUE);

  TargetWriter(
      Store target,
      LeaseMirror leases,
      Guards guards,
      ImportReport report,
      boolean skipsUnsupported) {
    this.guards = guards;
    this.target = target;
    this.leases = leases;
    this.report = report;
    this.skipsUnsupported = skipsUnsupported;
  }

  void put(KeyValue entry) {
    pendingPuts.add(entry);
    add(entry.getKey(), putOf(entry));
  }

  void delete(ByteString key) {
    add(key, deletionOf(key));
  }

  /** Returns whether the entry is as large as one that was skipped because of its size. */
  boolean isSkipped(KeyValue entry) {
    return putOf(entry).getSerializedSize() >= minSkippedBytes.get();
  }

  private static RequestOp putOf(KeyValue entry) {
    var put = PutRequest.newBuilder().setKey(entry.getKey()).setValue(entry.getValue());
    return RequestOp.newBuilder().setRequestPut(put.setLease(entry.getLease())).build();
  }

  private static RequestOp deletionOf(ByteString key) {
    return RequestOp.newBuilder()
        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
        .build();
  }

  private void add(ByteString key, RequestOp operation) {
    pending.put(key, operation);
    pendingBytes += operation.getSerializedSize();
    if (pending.size() >= MAX_PENDING_KEYS || pendingBytes >= MAX_PENDING_BYTES) {
      flush();
    }
  }

  /** Returns once the target has applied all earlier calls. */
  void flush() {
    if (pending.isEmpty()) {
      return;
    }
    guards.claimKeys(pendingPuts);
    pendingPuts.clear();
    List<RequestOp> operations = List.copyOf(pending.values());
    pending.clear();
    pendingBytes = 0;
    Set<Long> ended =
        leases.grant(
            operations.stream()
                .map(operation -> operation.getRequestPut().getLease())
                .filter(lease -> lease != 0)
                .collect(Collectors.toSet()));
    List<List<RequestOp>> batches = new ArrayList<>();
    long bytes = 0;
    for (RequestOp operation : operations) {
      bytes += operation.getSerializedSize();
      if (batches.isEmpty()
          || batches.getLast().size() >= maxBatchOperations.get()
          || bytes > maxBatchBytes.get()) {
        batches.add(new ArrayList<>());
        bytes = operation.getSerializedSize();
      }
      // If the lease has ended, the source has since deleted or rewritten the key.
      PutRequest put = operation.getRequestPut();
      batches.getLast().add(ended.contains(put.getLease()) ? deletionOf(put.getKey()) : operation);
    }
    guards.checkSource();
    Concurrently.forEach(
        batches,
        batch -> {
          guards.requireKeys(batch.stream().map(TargetWriter::keyOf).toList());
          write(batch);
        });
  }

  private static ByteString keyOf(RequestOp operation) {
    return operation.hasRequestPut()
        ? operation.getRequestPut().getKey()
        : operation.getRequestDeleteRange().getKey();
  }

  private void write(List<RequestOp> batch) {
    if (target.retrying(client -> send(client, batch))) {
      long puts = batch.stream().filter(RequestOp::hasRequestPut).count();
      report.count("keys_written", puts);
      report.count("keys_deleted", batch.size() - puts);
    } else if (batch.size() > 1) {
      write(batch.subList(0, batch.size() / 2));
      write(batch.subList(batch.size() / 2, batch.size()));
    } else if (batch.getFirst().hasRequestPut()) {
      skip(batch.getFirst());
    }
    // A key that is too large for a deletion cannot have been written to the target either.
  }

  /** Sends a batch, and returns false if it exceeds a limit of the target. */
  private boolean send(KvClient client, List<RequestOp> batch) {
    TxnRequest transaction = TxnRequest.newBuilder().addAllSuccess(batch).build();
    try {
      if (batch.size() == 1 && batch.getFirst().hasRequestPut()) {
        // A value of the maximum size does not fit into a transaction.
        KvClient.join(client.put(batch.getFirst().getRequestPut()));
      } else {
        KvClient.join(client.txn(transaction));
      }
      return true;
    } catch (KvException e) {
      if (EtcdError.LEASE_NOT_FOUND.matches(e)) {
        leases.forgetAll();
        throw LeaseMirror.lostLease();
      } else if (EtcdError.TOO_MANY_OPERATIONS.matches(e) && batch.size() > 1) {
        maxBatchOperations.accumulateAndGet(batch.size() / 2, Math::min);
      } else if (EtcdError.TOO_LARGE.matches(e)) {
        maxBatchBytes.accumulateAndGet(transaction.getSerializedSize() / 2, Math::min);
      } else {
        throw e;
      }
      return false;
    }
  }

  private void skip(RequestOp operation) {
    ByteString key = operation.getRequestPut().getKey();
    if (!skipsUnsupported) {
      throw ImportJob.unsupported(
          "the key " + ImportReport.quote(key.toByteArray()),
          "its %s bytes exceed the target's --max-request-bytes"
              .formatted(key.size() + operation.getRequestPut().getValue().size()));
    }
    minSkippedBytes.accumulateAndGet(operation.getSerializedSize(), Math::min);
    write(List.of(deletionOf(key))); // An older, smaller value must not remain.
  }
}
