package dev.trimaran.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testcluster.TrimaranCluster;
import io.lettuce.core.RedisClient;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Outages with clients that send a request again on their own. */
@Timeout(120)
class OutageTest {

  record Deposited(int cents) {}

  private static final Decider<Integer, Integer, Deposited> ACCOUNT =
      Decider.of(
          0,
          (cents, balance) -> List.of(new Deposited(cents)),
          (balance, event) -> balance + event.cents());

  @RegisterExtension
  static TrimaranCluster cluster = TrimaranCluster.builder().cache().eventStore().build();

  @Test
  void lettuceRepeatsACommandWhenTheOutageEnds() {
    try (var client = RedisClient.create(cluster.redisUri().toString())) {
      var redis = client.connect().sync();
      cluster.onRequest("INCR").outage(Duration.ofMillis(300));

      assertThat(redis.incr("visits")).isEqualTo(2);
    }
  }

  @Test
  void theToolkitReportsAFailureAlthoughItsAppendWasExecuted() {
    var config = RemoteConfig.of(cluster.eventStoreEndpoints().getFirst());
    var events = JsonEvents.of(Deposited.class);
    try (var store =
        EventStore.over(
            RemoteEventLog.connect(config.withTimeout(Duration.ofSeconds(1))), events)) {
      var fault = cluster.onRequest("Append").key("account-1").outage(Duration.ofHours(1));

      // On a busy machine, the read before the append can exceed the short timeout.
      while (!fault.hasFired()) {
        assertThatThrownBy(() -> store.handle("account-1", ACCOUNT, 30))
            .isInstanceOf(EventLogException.class);
      }

      fault.remove();
      Awaitility.await()
          .forever()
          .ignoreExceptions()
          .until(() -> store.state("account-1", ACCOUNT) == 30);
    }
  }
}
