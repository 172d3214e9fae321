package dev.trimaran.raft.kv.txn;

import com.google.protobuf.MessageLite;
import dev.trimaran.raft.kv.model.KvError;
import org.jspecify.annotations.Nullable;

/**
 * The result of a read or a transaction: either a response, or an error that left the store
 * unchanged.
 *
 * @param revision the revision for the response header
 * @param response the response without its header, or null if there is an error
 */
public record Outcome(long revision, @Nullable MessageLite response, @Nullable KvError error) {

  static Outcome rejected(long revision, KvError error) {
    return new Outcome(revision, null, error);
  }
}
