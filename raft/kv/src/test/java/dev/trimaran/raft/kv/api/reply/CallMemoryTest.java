package dev.trimaran.raft.kv.api.reply;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Policy;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeResponse;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.LeaseGrantRequest;
import dev.trimaran.raft.client.etcd.LeaseGrpc;
import dev.trimaran.raft.client.etcd.LeaseKeepAliveRequest;
import dev.trimaran.raft.client.etcd.LeaseLeasesRequest;
import dev.trimaran.raft.client.etcd.MaintenanceGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.SnapshotRequest;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.TxnResponse;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.etcd.WatchRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.client.lock.LockGrpc;
import dev.trimaran.raft.client.lock.LockRequest;
import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.raft.kv.api.ApiFixture;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.model.KvError;
import dev.trimaran.testsupport.Await;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the services with the minimum memory budget of an embedded member. */
@Tag("slow")
class CallMemoryTest {

  private static final ByteString VALUE = copyFromUtf8("v".repeat(1_000_000));
  private static final RangeRequest ALL =
      RangeRequest.newBuilder().setKey(copyFromUtf8("k")).setRangeEnd(copyFromUtf8("l")).build();
  private static final DeleteRangeRequest DELETE =
      DeleteRangeRequest.newBuilder()
          .setKey(ALL.getKey())
          .setRangeEnd(ALL.getRangeEnd())
          .setPrevKv(true)
          .build();
  private static final WatchRequest WATCH =
      WatchRequest.newBuilder()
          .setCreateRequest(
              WatchCreateRequest.newBuilder()
                  .setKey(ALL.getKey())
                  .setRangeEnd(ALL.getRangeEnd())
                  .setPrevKv(true))
          .build();

  private final ApiFixture fixture = ApiFixture.withHeap(32 << 20);
  private final KVGrpc.KVBlockingStub kv = KVGrpc.newBlockingStub(fixture.channel);
  private final MemoryPool buffers = fixture.machine.memory().pool(Purpose.SEND_BUFFERS);
  private final MemoryPool calls = fixture.machine.memory().pool(Purpose.KV_CALLS);

  CallMemoryTest() throws IOException {
    fixture.stopClock();
  }

  /** A client that reads a message only when the test does. */
  private final class Client<Q, R> extends ClientCall.Listener<R> {

    final ClientCall<Q, R> call;
    final Queue<R> messages = new ConcurrentLinkedQueue<>();
    final CompletableFuture<Status> status = new CompletableFuture<>();

    Client(MethodDescriptor<Q, R> method, Q request) {
      call = fixture.channel.newCall(method, CallOptions.DEFAULT);
      call.start(this, new Metadata());
      call.sendMessage(request);
      if (method.getType().clientSendsOneMessage()) {
        call.halfClose();
      }
    }

    R next() {
      call.request(1);
      Await.until("a message", () -> !messages.isEmpty());
      return messages.remove();
    }

    Status end() {
      call.request(Integer.MAX_VALUE);
      Await.until("the end of the call", status::isDone);
      return status.join();
    }

    @Override
    public void onMessage(R message) {
      messages.add(message);
    }

    @Override
    public void onClose(Status end, Metadata trailers) {
      status.complete(end);
    }
  }

  @AfterEach
  void allMemoryIsReleased() {
    try (fixture) {
      fixture.channel.shutdownNow();
      Await.until(
          "the memory is released", () -> buffers.usedBytes() == 0 && calls.usedBytes() == 0);
    }
  }

  private static PutRequest put(int key, ByteString value) {
    return PutRequest.newBuilder().setKey(copyFromUtf8("k" + key)).setValue(value).build();
  }

  private void fill(int keys, ByteString value) {
    for (int i = 0; i < keys; i++) {
      fixture.node.propose(KvCommand.put(put(i, value))).join();
    }
  }

  private void passTimeUntil(BooleanSupplier condition) {
    Await.until(
        "a timeout",
        () -> {
          fixture.pass(Policy.Stall.KV_STREAM.timeout(0));
          return condition.getAsBoolean();
        });
  }

  /**
   * Watches receive memory in the order of their registration. Each watch is confirmed before the
   * next starts, because a later call can overtake one that started while the channel connected.
   */
  private List<Client<WatchRequest, WatchResponse>> watchesInOrder(int count) {
    List<Client<WatchRequest, WatchResponse>> watches = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      watches.add(new Client<>(WatchGrpc.getWatchMethod(), WATCH));
      watches.getLast().next();
    }
    return watches;
  }

  private Client<RangeRequest, RangeResponse> unreadRange() {
    fill(8, VALUE);
    var slow = new Client<>(KVGrpc.getRangeMethod(), ALL);
    Await.until("the reply is counted", () -> buffers.usedBytes() > 8 * VALUE.size());
    return slow;
  }

  @Test
  void aReplyWaitsUntilAnotherHasBeenRead() {
    var slow = unreadRange();
    var canceled = new Client<>(KVGrpc.getRangeMethod(), ALL);
    Await.until("the reply waits", () -> buffers.denials() > 0);
    canceled.call.cancel("too late", null);
    var deletion = new Client<>(KVGrpc.getDeleteRangeMethod(), DELETE);
    Await.until("the deletion", () -> fixture.machine.reader().keyCount() == 0);
    assertThat(slow.next().getKvsCount()).isEqualTo(8);
    assertThat(deletion.next().getPrevKvsCount()).isEqualTo(8);
  }

  @Test
  void onlyAReadWhoseReplyIsDiscardedMayBeRetried() {
    unreadRange();
    var read = new Client<>(KVGrpc.getRangeMethod(), ALL);
    passTimeUntil(read.status::isDone);
    assertThat(read.end().toString()).contains("UNAVAILABLE", "memory for send_buffers");
    var write = new Client<>(KVGrpc.getDeleteRangeMethod(), DELETE);
    passTimeUntil(write.status::isDone);
    assertThat(write.end().getCode()).isEqualTo(Status.Code.UNKNOWN);
    assertThat(write.end().getDescription()).contains("was applied");
  }

  @Test
  void aTransactionWithAnOversizedResponseHasNoEffect() {
    fill(8, VALUE);
    var range = RequestOp.newBuilder().setRequestRange(ALL);
    var txn =
        TxnRequest.newBuilder()
            .addSuccess(range)
            .addSuccess(range)
            .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(DELETE));
    assertThatThrownBy(() -> kv.txn(txn.build())).hasMessageContaining("limit of 12 MiB");
    assertThat(fixture.machine.reader().keyCount()).isEqualTo(8);
  }

  @Test
  void aStoreFullOfTinyKeysIsReadWatchedAndDeletedInOneMessage() {
    int keys = 100_000;
    fill(keys, copyFromUtf8("v"));
    List<KeyValue> all = kv.range(ALL).getKvsList();
    assertThat(all.size()).isEqualTo(keys);
    List<KeyValue> streamed = new ArrayList<>();
    kv.rangeStream(ALL)
        .forEachRemaining(chunk -> streamed.addAll(chunk.getRangeResponse().getKvsList()));
    assertThat(streamed.equals(all)).isTrue();
    var watches = watchesInOrder(2);
    TxnResponse deleted =
        kv.txn(
            TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(DELETE))
                .build());
    assertThat(deleted.getResponses(0).getResponseDeleteRange().getPrevKvsList().equals(all))
        .isTrue();
    for (var watch : watches) {
      assertThat(watch.next().getEventsList().stream().map(Event::getPrevKv).toList().equals(all))
          .isTrue();
    }
  }

  private List<Client<WatchRequest, WatchResponse>> watchesWithUnreadEvents() {
    fill(1, VALUE);
    var watches = watchesInOrder(10);
    fill(1, VALUE);
    Await.until("events wait", () -> buffers.denials() > 0);
    assertThat(buffers.excessBytes()).isZero();
    return watches;
  }

  @Test
  void eventsBeyondTheLimitAreDelayed() {
    var watches = watchesWithUnreadEvents();
    watches.forEach(watch -> watch.call.request(1));
    watches.forEach(watch -> assertThat(watch.next().getEventsCount()).isOne());
  }

  @Test
  void aStalledWatchIsClosedWhenOthersNeedItsMemory() {
    var watches = watchesWithUnreadEvents();
    passTimeUntil(() -> fixture.api.watchCounts()[0] <= 6);
    assertThat(watches.getFirst().end().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    watches.forEach(watch -> watch.call.request(1));
    assertThat(watches.getLast().next().getEventsCount()).isOne();
  }

  @Test
  void watchesAreRejectedAtTheLimitAndClosedWhenDataNeedsTheirMemory() {
    var request =
        WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(VALUE.substring(0, 100_000)))
            .build();
    var stream = new Client<>(WatchGrpc.getWatchMethod(), request);
    for (int i = 0; i < 50; i++) {
      stream.call.sendMessage(request);
    }
    assertThat(Stream.generate(stream::next).limit(50).toList().getLast().getCancelReason())
        .contains("kv_calls");
    fill(10, VALUE);
    assertThat(stream.end().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
  }

  @Test
  void slowReadersCannotKeepAWholeCompactedStore() {
    fill(10, VALUE);
    var range = new Client<>(KVGrpc.getRangeStreamMethod(), ALL);
    var snapshot =
        new Client<>(MaintenanceGrpc.getSnapshotMethod(), SnapshotRequest.getDefaultInstance());
    range.next();
    snapshot.next();
    // These puts exceed the quota. The lock delays the NOSPACE alarm, which would reject some.
    synchronized (fixture.node) {
      fill(10, VALUE);
    }
    kv.compact(
        CompactionRequest.newBuilder().setRevision(fixture.machine.reader().revision()).build());
    Await.until(
        "both calls are aborted",
        () -> {
          System.gc(); // Until then, the chunks that gRPC has encoded count as retained.
          return calls.denials() >= 2 && calls.usedBytes() < 100_000;
        });
    assertThat(range.end().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(snapshot.end().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
  }

  @Test
  void aCompactedValueInManyUnreadResponsesIsCountedOnce() {
    fill(1, VALUE);
    var queued = new QueuedResponses(fixture.machine.reader(), calls);
    var isWritten = new AtomicBoolean();
    for (int i = 0; i < 10; i++) {
      queued.add(RangeResponse.getDefaultInstance(), VALUE.size(), isWritten::get);
    }
    fill(1, VALUE);
    kv.compact(
        CompactionRequest.newBuilder().setRevision(fixture.machine.reader().revision()).build());
    queued.tick();
    assertThat(calls.usedBytes()).isBetween(1_000_000L, 1_001_000L);
    isWritten.set(true);
    queued.tick();
  }

  @Test
  void writesInFlightCountAgainstTheMemoryLimit() {
    fill(8, VALUE);
    var commit = new CompletableFuture<Void>();
    fixture.node.commit = commit;
    var copy = put(0, ByteString.EMPTY).toBuilder().setIgnoreValue(true).build();
    var puts = Stream.generate(() -> new Client<>(KVGrpc.getPutMethod(), copy)).limit(20).toList();
    Await.until(
        "the rejections", () -> puts.stream().filter(put -> put.status.isDone()).count() == 17);
    commit.complete(null);
    assertThat(puts.stream().filter(put -> put.end().isOk())).hasSize(3);
  }

  @Test
  void leasesCountTowardTheQuota() {
    for (int id = 1; id < 40_000; id++) {
      fixture
          .node
          .propose(
              KvCommand.leaseGrant(LeaseGrantRequest.newBuilder().setID(id).setTTL(1000).build()))
          .join();
    }
    var leases = LeaseGrpc.newBlockingStub(fixture.channel);
    assertThatThrownBy(() -> leases.leaseGrant(LeaseGrantRequest.getDefaultInstance()))
        .hasMessageContaining("space exceeded");
    assertThat(leases.leaseLeases(LeaseLeasesRequest.getDefaultInstance()).getLeasesCount())
        .isEqualTo(fixture.machine.reader().leaseCount());
  }

  @Test
  void renewalsDeletionsAndCompactionsWorkWithoutFreeMemory() {
    fill(100, copyFromUtf8("v"));
    long lease =
        LeaseGrpc.newBlockingStub(fixture.channel)
            .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(100).build())
            .getID();
    try (Reservation heap = calls.newReservation();
        Reservation direct = buffers.newReservation()) {
      heap.add(1L << 30);
      direct.add(1L << 30);
      var renewal = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
      var stream = new Client<>(LeaseGrpc.getLeaseKeepAliveMethod(), renewal);
      for (int i = 0; i < 10; i++) {
        stream.call.sendMessage(renewal);
      }
      assertThat(Stream.generate(stream::next).limit(11)).allMatch(reply -> reply.getTTL() == 100);
      DeleteRangeResponse deleted = kv.deleteRange(DELETE);
      assertThat(deleted.getPrevKvsCount()).isEqualTo(100);
      kv.compact(
          CompactionRequest.newBuilder().setRevision(deleted.getHeader().getRevision()).build());
      assertThat(
              new Client<>(LockGrpc.getLockMethod(), LockRequest.getDefaultInstance())
                  .end()
                  .getDescription())
          .isEqualTo(KvError.TOO_MANY_REQUESTS.text());
    }
  }
}
