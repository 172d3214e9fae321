package dev.trimaran.server.memory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.RecipeBook;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.kurrent.dbclient.EventData;
import io.kurrent.dbclient.KurrentDBClient;
import io.kurrent.dbclient.KurrentDBConnectionString;
import io.kurrent.dbclient.ReadStreamOptions;
import io.kurrent.dbclient.Subscription;
import io.kurrent.dbclient.SubscriptionListener;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;

/** Bursts and large requests from the official clients, of which none may be rejected. */
record OrdinaryWork(Target target) implements RecipeBook {

  @Override
  public Set<String> operations() {
    return Set.of();
  }

  @Override
  public Map<String, String> bounded() {
    return Map.of();
  }

  @Override
  public void checkSmallRequest() {}

  @Override
  public List<Recipe> recipes() {
    return List.of(
        twice("1,500 appends of 50 kB", client -> appends(client, 1500, 1, 50_000)),
        twice("30 appends of 1 MB", client -> appends(client, 30, 1, 1_000_000)),
        twice("50 appends of 50 events", client -> appends(client, 50, 50, 10_000)),
        twice("300 reads of 500 kB", client -> reads(300)),
        twice("2,000 transactions of 50 kB", client -> comparisons(2000, 50_000)),
        twice("100 transactions of 1 MB", client -> comparisons(100, 1_000_000)),
        twice("a Redis transaction of 3 MB", client -> replaceList(client, 3000)));
  }

  private static Recipe twice(String name, Recipe.Request request) {
    return Recipe.of(name, request).withClients(2);
  }

  private static <T> List<T> burst(int count, IntFunction<CompletableFuture<T>> call)
      throws Exception {
    List<CompletableFuture<T>> calls = IntStream.range(0, count).mapToObj(call).toList();
    CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new))
        .get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    return calls.stream().map(CompletableFuture::join).toList();
  }

  private void appends(int client, int count, int events, int bytes) throws Exception {
    var store =
        KurrentDBClient.create(
            KurrentDBConnectionString.parseOrThrow(
                "kurrentdb://"
                    + Target.address(target.events())
                    + "?tls=false&defaultDeadline=120000"));
    try {
      var dropped = new CompletableFuture<Throwable>();
      var listener =
          new SubscriptionListener() {
            @Override
            public void onCancelled(Subscription subscription, Throwable failure) {
              dropped.complete(failure);
            }
          };
      Subscription subscription = store.subscribeToStream("burst", listener).get();
      String prefix = "burst-" + client + "-" + bytes + "-";
      byte[] data = new byte[bytes];
      burst(
          count,
          i -> {
            var batch = new EventData[events];
            Arrays.setAll(batch, _ -> EventData.builderAsBinary("Scanned", data).build());
            return store.appendToStream(prefix + i, batch);
          });
      assertThat(burst(count, i -> store.readStream(prefix + i, ReadStreamOptions.get())))
          .allMatch(read -> read.getEvents().size() == events);
      assertThat(dropped).isNotDone();
      subscription.stop();
    } finally {
      store.shutdown().get();
    }
  }

  private Client etcd() {
    return Client.builder()
        .endpoints("http://" + Target.address(target.kv()))
        .retryMaxAttempts(0)
        .build();
  }

  private void reads(int count) throws Exception {
    try (Client etcd = etcd()) {
      ByteSequence key = ByteSequence.from("fill/large/1", UTF_8);
      assertThat(
              burst(count, i -> etcd.getKVClient().get(key).thenApply(got -> got.getKvs().size())))
          .containsOnly(1);
    }
  }

  /** The store is nearly full, so these large requests write nothing. */
  private void comparisons(int count, int bytes) throws Exception {
    try (Client etcd = etcd()) {
      var value = CmpTarget.value(ByteSequence.from(new byte[bytes]));
      var test = new Cmp(ByteSequence.from("fill/large/1", UTF_8), Cmp.Op.EQUAL, value);
      assertThat(burst(count, i -> etcd.getKVClient().txn().If(test).commit()))
          .noneMatch(result -> result.isSucceeded());
    }
  }

  private void replaceList(int client, int rows) {
    String key = "prices:" + client;
    try (var redis = new Jedis(Target.HOST, target.cache(), (int) Await.TIMEOUT.toMillis())) {
      try (Transaction transaction = redis.multi()) {
        transaction.del(key);
        for (int i = 0; i < rows; i++) {
          transaction.rpush(key, "y".repeat(1000));
        }
        transaction.exec();
      }
      assertThat(redis.llen(key)).isEqualTo(rows);
      redis.del(key);
    }
  }
}
