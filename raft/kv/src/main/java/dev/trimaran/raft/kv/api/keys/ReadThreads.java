package dev.trimaran.raft.kv.api.keys;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.Compare;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.kv.txn.Ranges;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/**
 * Chooses the thread for a read. A short read stays on the calling thread, which is an event loop
 * or the thread that applies commands. A long read would delay all other requests there, so it gets
 * a virtual thread.
 *
 * <p>A limit does not make a read short, because the response counts all keys in the range.
 */
final class ReadThreads {

  private static final int MAX_SHORT_RESULT_KEYS = 64;

  /** Examining this many keys takes about as long as a hand-off to another thread. */
  static final int MAX_SHORT_SCAN_KEYS = 512;

  private final KvReader reader;

  /**
   * Limits the long scans with small results. The network does not slow down their clients, and
   * virtual threads are not preempted, so these scans could occupy every carrier thread.
   */
  private final Semaphore scans =
      new Semaphore(Math.max(1, Runtime.getRuntime().availableProcessors() / 2), true);

  ReadThreads(KvReader reader) {
    this.reader = reader;
  }

  Executor executor(RangeRequest range) {
    if (mayReturnManyKeys(range)) {
      return Thread::startVirtualThread;
    }
    return hasManyKeys(range) ? this::startScan : Runnable::run;
  }

  /** Returns the executor for a transaction whose operations are all ranges. */
  Executor executor(TxnRequest txn) {
    boolean isLongScan = false;
    for (List<RequestOp> branch : List.of(txn.getSuccessList(), txn.getFailureList())) {
      for (RequestOp op : branch) {
        RangeRequest range = op.getRequestRange();
        if (mayReturnManyKeys(range)) {
          return Thread::startVirtualThread;
        }
        isLongScan = isLongScan || hasManyKeys(range);
      }
    }
    for (Compare compare : txn.getCompareList()) {
      isLongScan = isLongScan || hasManyKeys(compare.getKey(), compare.getRangeEnd(), 0);
    }
    return isLongScan ? this::startScan : Runnable::run;
  }

  static boolean mayReturnManyKeys(RangeRequest range) {
    return !range.getRangeEnd().isEmpty()
        && !range.getCountOnly()
        && (range.getLimit() <= 0 || range.getLimit() > MAX_SHORT_RESULT_KEYS);
  }

  private boolean hasManyKeys(RangeRequest range) {
    return hasManyKeys(range.getKey(), range.getRangeEnd(), range.getRevision());
  }

  private boolean hasManyKeys(ByteString key, ByteString rangeEnd, long revision) {
    return !rangeEnd.isEmpty()
        && reader.hasMoreKeysThan(Ranges.span(key, rangeEnd), revision, MAX_SHORT_SCAN_KEYS);
  }

  private void startScan(Runnable read) {
    Thread.startVirtualThread(() -> {
      scans.acquireUninterruptibly();
      try {
        read.run();
      } finally {
        scans.release();
      }
    });
  }
}
