package dev.trimaran.chaos.process.overload;

import static dev.trimaran.raft.client.KvClient.bytes;

import com.google.protobuf.ByteString;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.etcd.WatchRequest;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The requests to the key-value store. Bursts write only below {@code scratch/}. */
final class KeyValueStore implements Store {

  static final String HOT_KEY = "scratch/hot";

  private static final int BATCH_KEYS = 100;
  private static final int MAX_BATCHES = 1_000;
  private static final ByteString LARGE = ByteString.copyFrom(new byte[1_400_000]);

  private final Map<Node, ManagedChannel> channels = new ConcurrentHashMap<>();
  private int filledKeys;

  @Override
  public String name() {
    return "kv";
  }

  /** Keeps four fifths of what fits, because the store reopens only when a tenth is free. */
  @Override
  public void fill(Retries retries) throws InterruptedException {
    while (filledKeys < MAX_BATCHES * BATCH_KEYS
        && retries.get("fill the key-value store", this::tryAddBatch)) {
      filledKeys += BATCH_KEYS;
    }
    filledKeys = filledKeys / 5 * 4;
    retries.run(
        "delete keys",
        node -> {
          delete(node, fillKey(filledKeys), "fill0");
          freeSpace(node);
        });
  }

  private boolean tryAddBatch(Node node) {
    var batch = TxnRequest.newBuilder();
    for (int i = 0; i < BATCH_KEYS; i++) {
      batch
          .addSuccessBuilder()
          .setRequestPut(put(fillKey(filledKeys + i), LARGE.substring(0, 2_000)));
    }
    try {
      return stub(node).txn(batch.build()).getSucceeded();
    } catch (StatusRuntimeException e) {
      if (!Tally.isRejection(e)) {
        throw e;
      }
      return false;
    }
  }

  private static String fillKey(int number) {
    return "fill/" + (1_000_000 + number);
  }

  @Override
  public long countMissingFill(Node node) {
    return filledKeys
        - stub(node)
            .range(range("fill").setRangeEnd(bytes(fillKey(filledKeys))).setCountOnly(true).build())
            .getCount();
  }

  @Override
  public void write(Node node, int number) {
    stub(node).put(put("checked/" + number, bytes(Integer.toString(number))));
  }

  @Override
  public BitSet read(Node node, int limit) {
    var numbers = new BitSet();
    stub(node)
        .range(range("checked").build())
        .getKvsList()
        .forEach(pair -> numbers.set(Integer.parseInt(pair.getValue().toStringUtf8())));
    return numbers;
  }

  @Override
  public void freeSpace(Node node) {
    long revision = delete(node, "scratch/", "scratch0");
    try {
      stub(node).compact(CompactionRequest.newBuilder().setRevision(revision).build());
    } catch (StatusRuntimeException e) {
      boolean isCompacted = e.getStatus().getCode() == Status.Code.OUT_OF_RANGE;
      if (!isCompacted) {
        throw e;
      }
    }
  }

  private long delete(Node node, String from, String to) {
    var request = DeleteRangeRequest.newBuilder().setKey(bytes(from)).setRangeEnd(bytes(to));
    return stub(node).deleteRange(request.build()).getHeader().getRevision();
  }

  @Override
  public void writeLarge(Node node) {
    stub(node).put(put(HOT_KEY, LARGE));
  }

  @Override
  public List<Shape> shapes() {
    return List.of(
        new Shape("large values", KeyValueStore::largeValues),
        new Shape("ranges", KeyValueStore::ranges),
        new Shape("transactions", KeyValueStore::transactions),
        new Shape("watchers", KeyValueStore::watchers));
  }

  private static void largeValues(Burst burst) {
    for (int i = 0; i < 4; i++) {
      Channel channel = burst.channel(endpoint(burst));
      burst.repeat(8, random -> stub(channel).put(put("scratch/" + random.nextInt(100), LARGE)));
    }
  }

  private static void ranges(Burst burst) {
    for (int limit : List.of(0, 2_000, 25)) {
      burst.repeatCall(
          8, endpoint(burst), KVGrpc.getRangeMethod(), range("fill").setLimit(limit).build());
    }
  }

  /** A transaction with a write runs on every member, and so do its reads. */
  private static void transactions(Burst burst) {
    var request = TxnRequest.newBuilder();
    request.addSuccessBuilder().setRequestPut(put("scratch/txn", ByteString.EMPTY));
    for (int i = 0; i < 8; i++) {
      request.addSuccessBuilder().setRequestRange(range("fill").setLimit(1_000));
    }
    burst.repeatCall(8, endpoint(burst), KVGrpc.getTxnMethod(), request.build());
  }

  private static void watchers(Burst burst) {
    burst.open(endpoint(burst), WatchGrpc.getWatchMethod(), watches(600), Integer.MAX_VALUE);
    Channel channel = burst.channel(endpoint(burst));
    burst.repeat(
        1,
        random -> {
          Thread.sleep(500);
          stub(channel).put(put(HOT_KEY, LARGE.substring(0, 500_000)));
        });
  }

  @Override
  public void stall(Burst burst) {
    burst.open(endpoint(burst), WatchGrpc.getWatchMethod(), watches(50), 1);
    burst.open(
        endpoint(burst),
        KVGrpc.getRangeMethod(),
        Collections.nCopies(30, range("fill").setLimit(1_000).build()),
        0);
  }

  private static List<WatchRequest> watches(int count) {
    var request = WatchRequest.newBuilder();
    request
        .getCreateRequestBuilder()
        .setKey(bytes("scratch/"))
        .setRangeEnd(bytes("scratch0"))
        .setPrevKv(true);
    return Collections.nCopies(count, request.build());
  }

  private static PutRequest put(String key, ByteString value) {
    return PutRequest.newBuilder().setKey(bytes(key)).setValue(value).build();
  }

  private static RangeRequest.Builder range(String directory) {
    return RangeRequest.newBuilder()
        .setKey(bytes(directory + "/"))
        .setRangeEnd(bytes(directory + "0"));
  }

  private static String endpoint(Burst burst) {
    return burst.node().member().endpoint();
  }

  private KVGrpc.KVBlockingStub stub(Node node) {
    return stub(
        channels.computeIfAbsent(node, at -> at.connector().grpc(at.member().endpoint()).build()));
  }

  private static KVGrpc.KVBlockingStub stub(Channel channel) {
    return KVGrpc.newBlockingStub(channel).withDeadlineAfter(10, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    channels.values().forEach(ManagedChannel::shutdownNow);
  }
}
