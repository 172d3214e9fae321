package dev.trimaran.server.memory.etcd;

import static dev.trimaran.server.memory.etcd.StoreData.ALL;
import static dev.trimaran.server.memory.etcd.StoreData.LARGE;
import static dev.trimaran.server.memory.etcd.StoreData.LARGE_KEYS;
import static dev.trimaran.server.memory.etcd.StoreData.NESTED_OPS;
import static dev.trimaran.server.memory.etcd.StoreData.TINY;
import static dev.trimaran.server.memory.etcd.StoreData.TINY_KEYS;
import static dev.trimaran.server.memory.etcd.StoreData.VALUE;
import static dev.trimaran.server.memory.etcd.StoreData.bytes;
import static dev.trimaran.server.memory.etcd.StoreData.delete;
import static dev.trimaran.server.memory.etcd.StoreData.isAccepted;
import static dev.trimaran.server.memory.etcd.StoreData.put;
import static dev.trimaran.server.memory.etcd.StoreData.range;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.client.etcd.KVGrpc;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.WatchCreateRequest;
import dev.trimaran.raft.client.etcd.WatchGrpc;
import dev.trimaran.raft.client.etcd.WatchRequest;
import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.server.cluster.Concurrently;
import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.testsupport.Soak;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** The recipes for the KV and Watch services. */
record KeyRecipes(Transport via, StoreData data) {

  private static final String OWN = "recipe/";

  List<Recipe> all() {
    return Stream.concat(requests().stream(), watches().stream()).toList();
  }

  private List<Recipe> requests() {
    var sorted =
        range(ALL)
            .setSortTarget(RangeRequest.SortTarget.VALUE)
            .setSortOrder(RangeRequest.SortOrder.DESCEND)
            .setKeysOnly(true);
    return List.of(
        via.unary(
                "range of large values",
                KVGrpc.getRangeMethod(),
                range(LARGE).build(),
                response -> assertThat(response.getKvsCount()).isEqualTo(LARGE_KEYS))
            .withClients(4),
        via.unary(
            "sorted range of all keys",
            KVGrpc.getRangeMethod(),
            sorted.build(),
            response -> assertThat(response.getKvsCount()).isEqualTo(TINY_KEYS + LARGE_KEYS)),
        via.recipe("unread range streams", this::unreadRangeStreams, KVGrpc.getRangeStreamMethod()),
        via.recipe(
            "transaction with 128 ranges",
            client -> assertRejected(ranges(128)),
            KVGrpc.getTxnMethod()),
        via.recipe(
            "write with nested ranges",
            client -> assertRejected(nestedRanges()),
            KVGrpc.getTxnMethod()),
        via.unary(
                "write with a range",
                KVGrpc.getTxnMethod(),
                TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestRange(range(TINY)))
                    .addSuccess(RequestOp.newBuilder().setRequestDeleteRange(delete(OWN)))
                    .build(),
                response ->
                    assertThat(response.getResponses(0).getResponseRange().getKvsCount())
                        .isEqualTo(TINY_KEYS))
            .withClients(4),
        via.unary(
                "largest puts",
                KVGrpc.getPutMethod(),
                put(OWN, bytes("v".repeat(1_500_000))).setPrevKv(true).build(),
                response -> assertThat(response.hasHeader()).isTrue())
            .withClients(32)
            .after(() -> data.remove(OWN)),
        via.recipe(
                "deletion with previous values", this::deleteLarge, KVGrpc.getDeleteRangeMethod())
            .after(() -> {
              data.remove(LARGE);
              data.fillLarge();
            }));
  }

  private List<Recipe> watches() {
    return List.of(
        via.recipe(
                "one large value for many watches",
                client ->
                    fanOut(Soak.size(300, 1000), 1, () -> data.kv().put(put(OWN, VALUE).build())),
                WatchGrpc.getWatchMethod())
            .withClients(0)
            .after(() -> data.remove(OWN)),
        via.recipe(
                "one large revision for many watches",
                client ->
                    fanOut(
                        Soak.size(40, 1000),
                        10_000,
                        () -> data.kv().deleteRange(delete(OWN).build())),
                WatchGrpc.getWatchMethod())
            .withClients(0)
            .before(() -> data.putTiny(OWN, 10_000, 0))
            .after(() -> data.remove(OWN)),
        via.recipe("watches with large keys", this::watchLargeKeys, WatchGrpc.getWatchMethod()));
  }

  private void unreadRangeStreams(int client) {
    var streams =
        Stream.generate(() -> via.open(KVGrpc.getRangeStreamMethod(), range(ALL).build()))
            .limit(4)
            .toList();
    for (var stream : streams) {
      Transport.mayRejectUnlessAlone(
          client, () -> assertThat(stream.next().getRangeResponse().getKvsCount()).isPositive());
    }
    streams.forEach(Transport.Call::close);
  }

  private static TxnRequest.Builder ranges(int count) {
    return TxnRequest.newBuilder()
        .addAllSuccess(
            Collections.nCopies(count, RequestOp.newBuilder().setRequestRange(range(ALL)).build()));
  }

  private static TxnRequest.Builder nestedRanges() {
    return TxnRequest.newBuilder()
        .addAllSuccess(
            Collections.nCopies(
                NESTED_OPS - 1, RequestOp.newBuilder().setRequestTxn(ranges(NESTED_OPS)).build()))
        .addSuccess(RequestOp.newBuilder().setRequestPut(put(OWN, bytes("v"))));
  }

  private void assertRejected(TxnRequest.Builder txn) {
    assertThat(isAccepted(() -> via.call(KVGrpc.getTxnMethod(), txn.build()))).isFalse();
    assertThat(data.count(OWN)).isZero();
  }

  private void deleteLarge(int client) {
    assertThat(
            via.call(KVGrpc.getDeleteRangeMethod(), delete(LARGE).setPrevKv(true).build())
                .getPrevKvsCount())
        .isEqualTo(client == 0 ? LARGE_KEYS : 0);
  }

  private void fanOut(int count, int events, Runnable write) {
    var request =
        WatchRequest.newBuilder()
            .setCreateRequest(
                WatchCreateRequest.newBuilder()
                    .setKey(bytes(OWN))
                    .setRangeEnd(bytes(OWN + "~"))
                    .setPrevKv(true))
            .build();
    var watches =
        Stream.generate(() -> via.open(WatchGrpc.getWatchMethod(), request)).limit(count).toList();
    watches.forEach(watch -> assertThat(watch.next().getCanceled()).isFalse());
    write.run();
    Concurrently.forEach(
        watches,
        watch -> {
          try (watch) {
            assertThat(watch.next().getEventsCount()).isEqualTo(events);
          }
        });
  }

  private void watchLargeKeys(int client) {
    var request =
        WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(VALUE.substring(0, 100_000)))
            .build();
    List<Transport.Call<WatchResponse>> watches = new ArrayList<>();
    try {
      do {
        watches.add(via.open(WatchGrpc.getWatchMethod(), request));
      } while (!watches.getLast().next().getCanceled() && watches.size() < 100);
    } catch (StatusRuntimeException e) {
      assertThat(e).hasMessageContaining("memory");
    } finally {
      watches.forEach(Transport.Call::close);
    }
    assertThat(watches.size() > 1 || client > 0).isTrue();
  }
}
