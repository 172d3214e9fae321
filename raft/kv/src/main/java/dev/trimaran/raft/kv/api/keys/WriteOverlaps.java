package dev.trimaran.raft.kv.api.keys;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.kv.model.KvError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds a key that one transaction would write twice, either with two puts or with a put and a
 * delete whose range contains the key. The two branches of a nested transaction may write the same
 * key, because only one branch runs.
 */
final class WriteOverlaps {

  private static final Comparator<ByteString> ORDER =
      ByteString.unsignedLexicographicalComparator();

  private final Set<ByteString> puts = new HashSet<>();
  private final List<DeleteRangeRequest> deletes = new ArrayList<>();

  private WriteOverlaps() {}

  static @Nullable KvError find(TxnRequest request) {
    boolean noOverlap =
        new WriteOverlaps().collect(request.getSuccessList())
            && new WriteOverlaps().collect(request.getFailureList());
    return noOverlap ? null : KvError.DUPLICATE_KEY;
  }

  /**
   * Collects the keys that the operations write. Returns false as soon as a key is written twice.
   */
  private boolean collect(List<RequestOp> operations) {
    for (RequestOp operation : operations) {
      if (operation.hasRequestDeleteRange()) {
        deletes.add(operation.getRequestDeleteRange());
      }
    }
    for (RequestOp operation : operations) {
      if (operation.hasRequestTxn() && !collectNested(operation.getRequestTxn())) {
        return false;
      }
    }
    for (RequestOp operation : operations) {
      if (operation.hasRequestPut() && !put(operation.getRequestPut().getKey(), Set.of())) {
        return false;
      }
    }
    return true;
  }

  private boolean collectNested(TxnRequest request) {
    WriteOverlaps success = new WriteOverlaps();
    WriteOverlaps failure = new WriteOverlaps();
    if (!success.collect(request.getSuccessList()) || !failure.collect(request.getFailureList())) {
      return false;
    }
    for (ByteString key : success.puts) {
      if (!put(key, Set.of())) {
        return false;
      }
    }
    for (ByteString key : failure.puts) {
      if (!put(key, success.puts)) {
        return false;
      }
    }
    deletes.addAll(success.deletes);
    deletes.addAll(failure.deletes);
    return true;
  }

  private boolean put(ByteString key, Set<ByteString> excluded) {
    if (puts.contains(key) && !excluded.contains(key)) {
      return false;
    }
    if (deletes.stream().anyMatch(delete -> covers(delete, key))) {
      return false;
    }
    puts.add(key);
    return true;
  }

  /**
   * Returns whether a delete request includes {@code key}. The range end "\0" normally means "no
   * upper bound", but etcd compares it as an ordinary key in this check, and so does this method. A
   * delete with that range end is therefore never reported as overlapping a put.
   */
  private static boolean covers(DeleteRangeRequest delete, ByteString key) {
    if (delete.getRangeEnd().isEmpty()) {
      return delete.getKey().equals(key);
    }
    return ORDER.compare(delete.getKey(), key) <= 0 && ORDER.compare(key, delete.getRangeEnd()) < 0;
  }
}
