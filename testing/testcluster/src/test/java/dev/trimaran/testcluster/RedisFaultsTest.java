package dev.trimaran.testcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.testcluster.model.Request;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisException;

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
  void rejectingOneCommandFailsTheWholeTransaction() {
    RequestFault fault = cluster.onRequest("INCR").key("b").reject();
    var transaction = redis.multi();
    transaction.set("a", "1");
    transaction.incr("b");
    assertThatThrownBy(transaction::exec).hasMessageContaining("injected fault");
    assertThat(redis.dbSize()).isZero();
    assertThat(fault.requests().getFirst()).hasToString("EXEC (SET a 1; INCR b)");
  }

  @Test
  void aDelayedRequestDoesNotBlockOthersAndIsDiscardedOnReset() {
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

  private void transfer() {
    try (var client = new Jedis(cluster.redisUri(), CLIENT_TIMEOUT_MS)) {
      var transaction = client.multi();
      transaction.decr("left");
      transaction.incr("right");
      transaction.exec();
    }
  }

  @ParameterizedTest
  @CsvSource({"0, MULTI", "1, DECR", "2, INCR", "3, EXEC"})
  void aConnectionCanBreakAtEachStepOfATransaction(int step, String command) {
    RequestFault fault = cluster.onAnyRequest().skip(step).disconnect();
    assertThatThrownBy(this::transfer).isInstanceOf(JedisConnectionException.class);
    assertThat(fault.requests()).extracting(Request::command).containsExactly(command);
    assertThat(redis.dbSize()).isZero();
  }

  @Test
  void aTransactionIsCountedOnce() {
    for (Supplier<RequestFault> secondFails :
        List.<Supplier<RequestFault>>of(
            cluster.onRequest("MULTI").skip(1)::loseReply, cluster.onAnyRequest().skip(1)::reject,
            cluster.onRequest("INCR").skip(1)::disconnect,
                cluster.onRequest("INCR").skip(1)::readOnly)) {
      RequestFault fault = secondFails.get();
      transfer();
      assertThatThrownBy(this::transfer).as("%s", fault).isInstanceOf(JedisException.class);
      assertThat(redis.getDel("right")).isEqualTo("1");
    }
  }

  @Test
  void anOutageDropsTheRequestsOfOtherConnectionsUntilItEnds() {
    cluster.onRequest("INCR").outage(Duration.ofHours(1));
    assertThatThrownBy(() -> redis.incr("a")).isInstanceOf(JedisConnectionException.class);
    try (var other = new Jedis(cluster.redisUri(), CLIENT_TIMEOUT_MS)) {
      other.getConnection().setSoTimeout(100);
      assertThatThrownBy(() -> other.get("a")).hasMessageContaining("timed out");
    }
    assertThat(cluster.withoutFaults(() -> observer.get("a"))).isEqualTo("1");
  }

  @Test
  void anOutageEndsWhenItsFaultIsRemoved() {
    RequestFault fault = cluster.onRequest("INCR").outageBefore(Duration.ofHours(1));
    assertThatThrownBy(() -> redis.incr("a")).isInstanceOf(JedisConnectionException.class);
    fault.remove();
    assertThat(observer.get("a")).isNull();
  }

  @Test
  void aBlockedReadDoesNotLoseItsReplyInTheNextTest() {
    RequestFault fault = cluster.onRequest("BLPOP").loseReply();
    var blocked =
        CompletableFuture.runAsync(() -> redis.blpop(0, "jobs"), Thread::startVirtualThread);
    Await.until("the read blocks", () -> observer.info("clients").contains("blocked_clients:1"));
    assertThat(fault.hasFired()).isTrue();
    cluster.reset();
    Await.until("the read fails", blocked::isCompletedExceptionally);
  }

  @Test
  void binaryKeysAndValuesAreEscaped() {
    RequestFault fault = cluster.onRequest("SET").key("\\xff\\x00k").delay(Duration.ofMillis(1));
    redis.set(new byte[] {-2, 0, 'k'}, new byte[0]);
    redis.set(
        new byte[] {-1, 0, 'k'},
        new byte[] {(byte) 0xac, (byte) 0xed, 0, 5, (byte) 0xc3, (byte) 0xa9});
    assertThat(fault.requests().getFirst())
        .hasToString("SET \\xff\\x00k \\xac\\xed\\x00\\x05\\xc3\\xa9");
    fault = cluster.onRequest("SET").delay(Duration.ofMillis(1));
    redis.set("long", "€".repeat(2_000));
    assertThat(fault.requests().getFirst().text()).startsWith("SET long €€");
    fault = cluster.onRequest("GET").key("é\n").delay(Duration.ofMillis(1));
    redis.get("é\n");
    assertThat(fault.requests().getFirst()).hasToString("GET é\\x0a");
  }

  @Test
  void aScriptIsShownByItsKeysAndFirstLine() {
    String source = "\n  -- take a token\nreturn 1 --" + "x".repeat(5_000);
    String hash = observer.scriptLoad(source);
    RequestFault fault = cluster.onAnyRequest().key("bucket").always().delay(Duration.ofMillis(1));
    redis.evalsha(hash, 1, "bucket", "5");
    redis.eval(source, 1, "bucket");
    assertThat(fault.requests())
        .extracting(Request::text)
        .containsExactly("EVALSHA bucket \"-- take a token\" 5", "EVAL bucket \"-- take a token\"");
  }

  @Test
  void selectorsThatCannotFireAreRejected() {
    assertThatThrownBy(() -> cluster.onRequest("psubscribe"))
        .hasMessageContaining("dropSubscriptions()");
    assertThatThrownBy(() -> cluster.onRequest("SCRIPT LOAD")).hasMessageContaining("one word");
    assertThatThrownBy(cluster.onRequest("GET")::readOnly)
        .hasMessageContaining("only to Redis writes");
    assertThatThrownBy(cluster.onRequest("DEL")::outOfMemory).hasMessageContaining("need memory");
    assertThatThrownBy(cluster.onRequest("Put")::loading).hasMessageContaining("Redis commands");
    assertThatThrownBy(cluster.onRequest("EVAL")::noScript).hasMessageContaining("EVALSHA");
    assertThatThrownBy(() -> cluster.onRequest("MULTI").key("a")).hasMessageContaining("no keys");
    assertThatThrownBy(() -> cluster.onAnyRequest().outage(Duration.ZERO))
        .hasMessageContaining("positive");
    List.of("XGROUP", "evalsha", "EXEC")
        .forEach(name -> cluster.onRequest(name).readOnly().remove());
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
  void anInjectedEvictionRemovesTheKeyAndCountsInEvictedKeys() {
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
  void rejectsMisuseWithAnExplanation() {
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
