package dev.trimaran.server.memory.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import org.jspecify.annotations.Nullable;

/** The data of the full store: many tiny keys, and large values up to 90% of the quota. */
final class StoreData implements AutoCloseable {

  static final String ALL = "fill/";
  static final String TINY = "fill/tiny/";
  static final String LARGE = "fill/large/";

  /** A transaction may have this many nested transactions with this many operations each. */
  static final int NESTED_OPS = 64;

  static final int TINY_KEYS = 20 * NESTED_OPS * NESTED_OPS;
  static final int LARGE_KEYS = 62;
  static final ByteString VALUE = bytes("v".repeat(500_000));

  private final int port;
  private @Nullable ManagedChannel channel;

  StoreData(int port) {
    this.port = port;
  }

  synchronized ManagedChannel channel() {
    if (channel == null) {
      channel =
          NettyChannelBuilder.forAddress(Target.HOST, port)
              .usePlaintext()
              .directExecutor()
              .flowControlWindow(1 << 20)
              .maxInboundMessageSize(Integer.MAX_VALUE)
              .build();
    }
    return channel;
  }

  KVGrpc.KVBlockingStub kv() {
    return KVGrpc.newBlockingStub(channel()).withDeadlineAfter(Await.TIMEOUT);
  }

  static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  static RangeRequest.Builder range(String prefix) {
    return RangeRequest.newBuilder().setKey(bytes(prefix)).setRangeEnd(bytes(prefix + "~"));
  }

  static DeleteRangeRequest.Builder delete(String prefix) {
    return DeleteRangeRequest.newBuilder().setKey(bytes(prefix)).setRangeEnd(bytes(prefix + "~"));
  }

  static PutRequest.Builder put(String key, ByteString value) {
    return PutRequest.newBuilder().setKey(bytes(key)).setValue(value);
  }

  void fillLarge() {
    for (int i = 0; i < LARGE_KEYS; i++) {
      PutRequest put = put(LARGE + i, VALUE).build();
      write(() -> kv().put(put));
    }
  }

  void putTiny(String prefix, int keys, long lease) {
    for (int key = 0; key < keys; ) {
      var txn = TxnRequest.newBuilder();
      for (int i = 0; i < NESTED_OPS; i++) {
        var nested = txn.addSuccessBuilder().getRequestTxnBuilder();
        for (int j = 0; j < NESTED_OPS && key < keys; j++, key++) {
          nested.addSuccessBuilder().setRequestPut(put(prefix + key, bytes("v")).setLease(lease));
        }
      }
      write(() -> kv().txn(txn.build()));
    }
  }

  /** Repeats a write while the node is overloaded, or has not yet cleared its alarm. */
  static void write(Runnable write) {
    Await.until("the write is accepted", () -> isAccepted(write));
  }

  /** Returns false if the request was rejected because of a limit. */
  static boolean isAccepted(Runnable request) {
    try {
      request.run();
      return true;
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.RESOURCE_EXHAUSTED
          && !String.valueOf(e.getMessage()).contains("node unavailable: the node's memory")) {
        throw e;
      }
      return false;
    }
  }

  /** Deletes keys with their history, and waits until the store accepts writes. */
  void remove(String prefix) {
    long revision = kv().deleteRange(delete(prefix).build()).getHeader().getRevision();
    try {
      kv().compact(CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build());
    } catch (StatusRuntimeException e) {
      assertThat(e.getStatus().getCode())
          .as("already compacted")
          .isEqualTo(Status.Code.OUT_OF_RANGE);
    }
    write(() -> kv().put(put("small", bytes("v")).build()));
  }

  long count(String prefix) {
    return kv().range(range(prefix).setCountOnly(true).build()).getCount();
  }

  void checkSmallRequest() {
    write(() -> kv().put(put("small", bytes("v")).build()));
    assertThat(count(LARGE)).isEqualTo(LARGE_KEYS);
  }

  void check() {
    assertThat(count(TINY)).isEqualTo(TINY_KEYS);
    assertThat(
            kv().range(range(LARGE).build()).getKvsList().stream()
                .filter(kv -> kv.getValue().equals(VALUE))
                .count())
        .isEqualTo(LARGE_KEYS);
  }

  @Override
  public synchronized void close() {
    if (channel != null) {
      channel.shutdownNow();
    }
  }
}
