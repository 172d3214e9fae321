package dev.trimaran.client.kv;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.etcd.Compare;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RequestOp;

/** Builds the parts of key-value requests. */
public final class Requests {
  private Requests() {}

  /** Returns the end of the range of all keys under a prefix, which must end with a slash. */
  public static ByteString endOf(ByteString prefix) {
    return prefix.substring(0, prefix.size() - 1).concat(KvClient.bytes("0"));
  }

  /** Compares a key's create revision, which is 0 if the key does not exist. */
  public static Compare createdAt(ByteString key, long revision) {
    return Compare.newBuilder()
        .setKey(key)
        .setTarget(Compare.CompareTarget.CREATE)
        .setCreateRevision(revision)
        .build();
  }

  /** Compares a key's modification revision, which is 0 if the key does not exist. */
  public static Compare modifiedAt(ByteString key, long revision) {
    return Compare.newBuilder()
        .setKey(key)
        .setTarget(Compare.CompareTarget.MOD)
        .setModRevision(revision)
        .build();
  }

  /** Requires that no key exists under a prefix, which must end with a slash. */
  public static Compare isEmpty(ByteString prefix) {
    return createdAt(prefix, 0).toBuilder().setRangeEnd(endOf(prefix)).build();
  }

  /** Sets a key. The lease 0 means no lease. */
  public static RequestOp put(ByteString key, ByteString value, long lease) {
    return RequestOp.newBuilder()
        .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease))
        .build();
  }

  /** Changes the value of an existing key, which stays attached to its lease. */
  public static RequestOp putKeepingLease(ByteString key, ByteString value) {
    return RequestOp.newBuilder()
        .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(value).setIgnoreLease(true))
        .build();
  }

  public static RequestOp get(ByteString key) {
    return RequestOp.newBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key)).build();
  }

  public static RequestOp delete(ByteString key) {
    return RequestOp.newBuilder()
        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
        .build();
  }
}
