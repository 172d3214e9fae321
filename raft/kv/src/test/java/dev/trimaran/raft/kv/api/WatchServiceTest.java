package dev.trimaran.raft.kv.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.raft.client.etcd.DeleteRangeRequest;
import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.WatchCancelRequest;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchCreateRequest.FilterType;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.etcd.WatchProgressRequest;
import dev.trimaran.raft.client.etcd.WatchRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.client.mvcc.Event;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WatchServiceTest {

  private ApiFixture fixture;
  private KVGrpc.KVBlockingStub kv;
  private final CollectingObserver<WatchResponse> replies = new CollectingObserver<>();
  private StreamObserver<WatchRequest> requests;

  @BeforeEach
  void start() throws IOException {
    fixture = new ApiFixture();
    kv = KVGrpc.newBlockingStub(fixture.channel);
    requests = WatchGrpc.newStub(fixture.channel).watch(replies);
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }

  private long put(String key, String value) {
    var request = PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build();
    return kv.put(request).getHeader().getRevision();
  }

  private static WatchCreateRequest.Builder key(String key) {
    return WatchCreateRequest.newBuilder().setKey(bytes(key));
  }

  private WatchResponse create(WatchCreateRequest.Builder request) {
    requests.onNext(WatchRequest.newBuilder().setCreateRequest(request).build());
    return replies.next();
  }

  @Test
  void sendsTheCreatedResponseThenPastEventsThenNewEvents() {
    put("a", "1");
    put("a", "2");
    WatchResponse created = create(key("a").setStartRevision(2).setPrevKv(true));
    assertThat(created.getCreated()).isTrue();
    assertThat(created.getWatchId()).isZero();
    assertThat(created.getEventsCount()).isZero();
    assertThat(created.getHeader().getRevision()).isEqualTo(3);
    WatchResponse history = replies.next();
    assertThat(history.getEventsList())
        .extracting(e -> e.getKv().getValue().toStringUtf8())
        .containsExactly("1", "2");
    assertThat(history.getEvents(0).hasPrevKv()).isFalse();
    assertThat(history.getEvents(1).getPrevKv().getValue().toStringUtf8()).isEqualTo("1");
    kv.deleteRange(DeleteRangeRequest.newBuilder().setKey(bytes("a")).build());
    WatchResponse news = replies.next();
    assertThat(news.getHeader().getRevision()).isEqualTo(4);
    assertThat(news.getEvents(0).getType()).isEqualTo(Event.EventType.DELETE);
    assertThat(news.getEvents(0).getKv().getModRevision()).isEqualTo(4);
    assertThat(news.getEvents(0).getPrevKv().getValue().toStringUtf8()).isEqualTo("2");
  }

  @Test
  void assignsWatchIdsAndRejectsDuplicateIdsAndEmptyRanges() {
    assertThat(create(key("a")).getWatchId()).isZero();
    assertThat(create(key("a").setWatchId(1)).getWatchId()).isEqualTo(1);
    assertThat(create(key("a")).getWatchId()).isEqualTo(2);
    WatchResponse duplicate = create(key("a").setWatchId(1));
    assertThat(duplicate.getWatchId()).isEqualTo(-1);
    assertThat(duplicate.getCreated()).isTrue();
    assertThat(duplicate.getCanceled()).isTrue();
    assertThat(duplicate.getCancelReason())
        .isEqualTo("mvcc: duplicate watch ID provided on the WatchStream");
    WatchResponse empty = create(key("b").setRangeEnd(bytes("a")));
    assertThat(empty.getCanceled()).isTrue();
    assertThat(empty.getCancelReason()).isEqualTo("mvcc: watcher range is empty");
  }

  @Test
  void aCanceledWatchReceivesNoEvents() {
    create(key("a"));
    requests.onNext(
        WatchRequest.newBuilder()
            .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(7))
            .build());
    requests.onNext(
        WatchRequest.newBuilder()
            .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(0))
            .build());
    WatchResponse cancelled = replies.next();
    assertThat(cancelled.getCanceled()).isTrue();
    assertThat(cancelled.getWatchId()).isZero();
    put("a", "1");
    assertThat(create(key("b")).getCreated()).isTrue();
    replies.assertNothingMore();
  }

  @Test
  void cancelsAWatchThatStartsAtACompactedRevision() {
    put("a", "1");
    put("a", "2");
    kv.compact(CompactionRequest.newBuilder().setRevision(3).build());
    assertThat(create(key("a").setStartRevision(1)).getCanceled()).isFalse();
    WatchResponse cancelled = replies.next();
    assertThat(cancelled.getCanceled()).isTrue();
    assertThat(cancelled.getCompactRevision()).isEqualTo(3);
    assertThat(cancelled.getCreated()).isFalse();
  }

  @Test
  void filtersEventsAndDeliversEachRevisionInOneResponse() {
    create(key("a").setRangeEnd(bytes("b")).addFilters(FilterType.NOPUT));
    create(WatchCreateRequest.newBuilder().setRangeEnd(ByteString.copyFrom(new byte[1])));
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    for (String key : new String[] {"a1", "a2", "z"}) {
      txn.addSuccess(
          RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder().setKey(bytes(key))));
    }
    kv.txn(txn.build());
    WatchResponse all = replies.next();
    assertThat(all.getWatchId()).isEqualTo(1);
    assertThat(all.getEventsCount()).isEqualTo(3);
    kv.deleteRange(DeleteRangeRequest.newBuilder().setKey(bytes("a2")).build());
    assertThat(replies.next().getEvents(0).getKv().getKey().toStringUtf8()).isEqualTo("a2");
    assertThat(replies.next().getEvents(0).getKv().getKey().toStringUtf8()).isEqualTo("a2");
  }

  /** One revision, including its previous values, exceeds the maximum message size. */
  @Test
  void fragmentsLargeResponses() {
    ByteString value = bytes("x".repeat(700_000));
    TxnRequest.Builder txn = TxnRequest.newBuilder();
    for (String key : new String[] {"a1", "a2"}) {
      PutRequest put = PutRequest.newBuilder().setKey(bytes(key)).setValue(value).build();
      txn.addSuccess(RequestOp.newBuilder().setRequestPut(put));
    }
    kv.txn(txn.build());
    kv.txn(txn.build());
    create(
        key("a")
            .setRangeEnd(bytes("b"))
            .setFragment(true)
            .setPrevKv(true)
            .setStartRevision(3)
            .setWatchId(9));
    WatchResponse first = replies.next();
    WatchResponse second = replies.next();
    assertThat(first.getFragment()).isTrue();
    assertThat(second.getFragment()).isFalse();
    for (WatchResponse part : new WatchResponse[] {first, second}) {
      assertThat(part.getSerializedSize()).isLessThan(2 << 20);
      assertThat(part.getEventsCount()).isEqualTo(1);
    }
  }

  /** Past events are split into responses of bounded size, however long the history is. */
  @Test
  void aWatchCatchesUpInResponsesOfBoundedSize() {
    for (int i = 0; i < 6; i++) {
      put("a" + i, "x".repeat(400_000));
    }
    create(key("a").setRangeEnd(bytes("b")).setStartRevision(2));
    for (int told = 0; told < 6; ) {
      WatchResponse part = replies.next();
      assertThat(part.getSerializedSize()).isLessThan(2 << 20);
      told += part.getEventsCount();
    }
    replies.assertNothingMore();
  }

  @Test
  void reportsProgressOnRequest() {
    create(key("a"));
    put("z", "1");
    requests.onNext(
        WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build());
    WatchResponse progress = replies.next();
    assertThat(progress.getWatchId()).isEqualTo(-1);
    assertThat(progress.getHeader().getRevision()).isEqualTo(2);
    assertThat(progress.getEventsCount()).isZero();
  }

  /** A client resumes after the reported revision, so it would receive events before its start. */
  @Test
  void reportsNoProgressBeforeAWatchsStartRevision() {
    create(key("a").setStartRevision(4));
    requests.onNext(
        WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build());
    put("b", "2");
    replies.assertNothingMore();
    put("b", "3");
    WatchResponse progress = replies.next();
    assertThat(progress.getWatchId()).isEqualTo(-1);
    assertThat(progress.getHeader().getRevision()).isEqualTo(3);
  }

  @Test
  void sendsPeriodicProgressNotificationsWhenRequested() {
    create(key("a"));
    create(key("b").setProgressNotify(true));
    put("z", "1");
    for (int i = 0; i < 2; i++) {
      fixture.pass(ApiFixture.NOTICES);
      WatchResponse notice = replies.next();
      assertThat(notice.getWatchId()).isEqualTo(1);
      assertThat(notice.getHeader().getRevision()).isEqualTo(2);
      assertThat(notice.getEventsCount()).isZero();
    }
  }

  /** Opens a watch on a separate stream that requires a leader. */
  private CollectingObserver<WatchResponse> strict() {
    Metadata metadata = new Metadata();
    metadata.put(Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER), "true");
    CollectingObserver<WatchResponse> strict = new CollectingObserver<>();
    WatchGrpc.newStub(fixture.channel)
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(metadata))
        .watch(strict)
        .onNext(WatchRequest.newBuilder().setCreateRequest(key("a")).build());
    return strict;
  }

  private static void assertNoLeader(CollectingObserver<WatchResponse> strict) {
    assertThat(strict.end().getCode()).isEqualTo(Code.UNAVAILABLE);
    assertThat(strict.end().getDescription()).isEqualTo("etcdserver: no leader");
  }

  @Test
  void aStreamThatRequiresALeaderCanOpenDuringAnElection() {
    fixture.node.lead(null);
    CollectingObserver<WatchResponse> early = strict();
    assertThat(early.next().getCreated()).isTrue();
    fixture.pass(Duration.ofSeconds(4));
    assertNoLeader(early);
    assertNoLeader(strict());
  }

  @Test
  void aStreamThatRequiresALeaderClosesWhenTheLeaderIsLost() {
    CollectingObserver<WatchResponse> strict = strict();
    assertThat(strict.next().getCreated()).isTrue();
    fixture.node.lead(null);
    fixture.pass(Duration.ofSeconds(4));
    assertNoLeader(strict);
    assertThat(create(key("a")).getCreated()).isTrue();
  }
}
