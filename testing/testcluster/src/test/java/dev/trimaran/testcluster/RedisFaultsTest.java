package dev.trimaran.testcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.exceptions.JedisConnectionException;

class RedisFaultsTest {

  private static final int CLIENT_TIMEOUT_MS = 30_000;

  @RegisterExtension static TrimaranCluster cluster = TrimaranCluster.builder().cache().build();

  private final Jedis redis = new Jedis(cluster.redisUri(), CLIENT_TIMEOUT_MS);
  private final Jedis observer = new Jedis(cluster.redisUri(), CLIENT_TIMEOUT_MS);

  @AfterEach
  void disconnect() {
    redis.close();
    observer.close();
  }

  @Test
  void aRejectedRequestIsNotExecuted() {
    cluster.onRequest("incrby").reject();
    assertThatThrownBy(() -> redis.incrBy("balance", 100)).hasMessageContaining("injected fault");
    assertThat(redis.incrBy("balance", 1)).isEqualTo(1);
  }

  @Test
  void aRequestWhoseReplyIsLostIsExecuted() {
    RequestFault fault = cluster.onRequest("INCRBY").key("balance").skip(1).loseReply();
    redis.incrBy("other", 1);
    redis.incrBy("balance", 1);
    assertThatThrownBy(() -> redis.incrBy("balance", 100))
        .isInstanceOf(JedisConnectionException.class);
    assertThat(observer.get("balance")).isEqualTo("101");
    assertThat(fault.requests()).extracting(Request::text).containsExactly("INCRBY balance 100");
  }

  @Test
  void aConditionSelectsRequests() {
    cluster.onRequest(request -> request.text().endsWith(" 13")).reject();
    redis.set("a", "12");
    assertThatThrownBy(() -> redis.set("a", "13")).hasMessageContaining("injected fault");
  }

  @Test
  void aKeyIsNotConfusedWithAValue() {
    cluster.onAnyRequest().keyPrefix("a").times(2).reject();
    redis.set("b", "a");
    assertThatThrownBy(() -> redis.mset("b", "1", "a1", "2")).hasMessageContaining("injected");
    assertThatThrownBy(() -> redis.del("a")).hasMessageContaining("injected");
    assertThat(redis.del("a")).isZero();
  }

  @Test
  void anErrorKeepsItsPlaceInAPipeline() {
    cluster.onRequest("INCR").skip(1).reject();
    var pipeline = redis.pipelined();
    List.of("a", "b", "a").forEach(pipeline::incr);
    List<Object> replies = pipeline.syncAndReturnAll();
    assertThat(replies.get(1)).asString().contains("injected fault");
    assertThat(List.of(replies.get(0), replies.get(2))).containsExactly(1L, 2L);
  }

  @Test
  void aTransactionFailsAsAWhole() {
    RequestFault fault = cluster.onRequest("INCR").key("b").reject();
    var transaction = redis.multi();
    transaction.set("a", "1");
    transaction.incr("b");
    assertThatThrownBy(transaction::exec).hasMessageContaining("injected fault");
    assertThat(redis.dbSize()).isZero();
    assertThat(fault.requests().getFirst()).hasToString("EXEC (SET a 1; INCR b)");
  }

  @Test
  void aDelayedRequestIsOvertakenAndEndsWithItsTest() {
    RequestFault fault = cluster.onRequest("SET").key("late").delay(Duration.ofHours(1));
    try (var impatient = new Jedis(cluster.redisUri(), CLIENT_TIMEOUT_MS)) {
      impatient.getConnection().setSoTimeout(200);
      assertThatThrownBy(() -> impatient.set("late", "1")).hasMessageContaining("timed out");
    }
    Await.until("the request is delayed", fault::hasFired);
    assertThat(redis.exists("late")).isFalse();
    cluster.onRequest("SET").delay(Duration.ofMillis(1));
    redis.set("soon", "1");
    assertThat(redis.keys("*")).containsExactly("soon");
    cluster.reset();
    assertThat(redis.dbSize()).isZero();
  }

  @Test
  void noRequestFailsWithoutFaults() {
    RequestFault fault = cluster.onAnyRequest().always().reject();
    assertThat(cluster.withoutFaults(() -> redis.incr("a"))).isEqualTo(1);
    assertThatThrownBy(cluster.faults::verify).hasMessageContaining("never fired");
    fault.remove();
    assertThat(redis.incr("a")).isEqualTo(2);
  }

  @Test
  void anEvictionIsCountedAsOne() {
    redis.set("a", "1");
    cluster.evict("a");
    assertThat(redis.exists("a")).isFalse();
    assertThat(redis.info("stats")).containsPattern("evicted_keys:[1-9]");
    assertThatThrownBy(() -> cluster.evict("a")).hasMessageContaining("does not exist");
  }

  @Test
  void onlySubscribersAreDropped() {
    assertThatThrownBy(cluster::dropSubscriptions).hasMessageContaining("no client has one");
    var listener =
        new JedisPubSub() {
          @Override
          public void onSubscribe(String channel, int count) {
            cluster.dropSubscriptions();
          }
        };
    assertThatThrownBy(() -> redis.subscribe(listener, "news"))
        .isInstanceOf(JedisConnectionException.class);
    assertThat(observer.ping()).isEqualTo("PONG");
  }

  @Test
  void aCrashLosesUnsavedDataAndRefusesConnections() {
    redis.set("a", "1");
    TrimaranNode node = cluster.killCachePrimary();
    assertThatThrownBy(redis::ping).isInstanceOf(JedisConnectionException.class);
    assertThatThrownBy(() -> new Jedis(node.redisUri()).ping())
        .hasMessageContaining("Failed to connect");
    assertThatThrownBy(cluster::awaitRecovery).hasMessageContaining("no majority");
    node.resume();
    try (var again = new Jedis(cluster.redisUri(), CLIENT_TIMEOUT_MS)) {
      assertThat(again.get("a")).isNull();
    }
  }

  @Test
  void aResetStartsAServerThatAClientHasShutDown() {
    redis.shutdown();
    cluster.reset();
    try (var again = new Jedis(cluster.redisUri(), CLIENT_TIMEOUT_MS)) {
      assertThat(again.ping()).isEqualTo("PONG");
    }
  }

  @Test
  void mistakesAreExplained() {
    assertThatThrownBy(cluster::etcdEndpoints).hasMessageContaining("add keyValueStore()");
    assertThatThrownBy(cluster::redisClusterUris).hasMessageContaining("standalone");
    assertThatThrownBy(() -> cluster.node("n2")).hasMessageContaining("[n1]");
    assertThatThrownBy(cluster.node("n1")::partition).hasMessageContaining("has only one");
    assertThatThrownBy(TrimaranCluster.builder()::build).hasMessageContaining("no system");
    assertThatThrownBy(() -> TrimaranCluster.builder().nodes(10)).hasMessageContaining("1 to 9");
    assertThatThrownBy(TrimaranCluster.builder().cache("--cache-max-memroy=1").build()::start)
        .hasMessageContaining("--cache-max-memory");
    assertThatThrownBy(TrimaranCluster.builder().cache("--name=x").build()::start)
        .hasMessageContaining("sets --name");
  }
}
