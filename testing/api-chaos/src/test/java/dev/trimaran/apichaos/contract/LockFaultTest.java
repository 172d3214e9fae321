package dev.trimaran.apichaos.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.FencedLock;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.testcluster.TrimaranNode;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class LockFaultTest extends LockFixture {

  @Test
  void locksAndUnlocksWithTwoRequestsAndOneKeyName() {
    FencedLock lock = client().lock(name);
    List<String> requests = new CopyOnWriteArrayList<>();
    var recorder =
        Backend.cluster()
            .onRequest(request -> {
              if (request.command().equals("Watch")
                  || request.keys().stream().anyMatch(key -> key.startsWith(name + "/"))) {
                requests.add(request.command());
              }
              return false;
            })
            .reject();
    closing(recorder::remove);
    // A stalled machine adds watches and retries, so one undisturbed round suffices.
    Await.asserted(() -> {
      requests.clear();
      LockHandle first = lock.acquire(WAIT);
      first.close();
      LockHandle second = lock.tryAcquire().orElseThrow();
      second.close();
      assertThat(requests).containsExactly("Txn", "DeleteRange", "Txn", "DeleteRange");
      assertThat(second.key()).isEqualTo(first.key());
    });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 60})
  void resolvesLostReplies(int waitSeconds) {
    FencedLock lock = client().lock(name);
    var put = Backend.cluster().onRequest("Txn").keyPrefix(name + "/").loseReply();
    var delete = Backend.cluster().onRequest("DeleteRange").keyPrefix(name + "/").loseReply();
    LockHandle handle = lock.acquire(Duration.ofSeconds(waitSeconds));
    assertThat(keys()).extracting(KeyValue::getCreateRevision).containsExactly(handle.token());
    handle.close();
    assertThat(keys()).isEmpty();
    assertThat(put.hasFired() && delete.hasFired()).isTrue();
    assertThat(lock.acquire(WAIT).key())
        .as("a name with an unanswered write")
        .isNotEqualTo(handle.key());

    Backend.cluster().onRequest("Txn").keyPrefix(name + "/").loseReply();
    assertThat(lock.tryAcquire(Duration.ofMillis(200))).isEmpty();
  }

  @Test
  void reportsAWrongAddressAsUnreachable() {
    Trimaran client =
        closing(
            Trimaran.builder()
                .etcd("127.0.0.1:" + FreePorts.pick())
                .timeout(Duration.ofMillis(500))
                .build());
    // On a stalled machine, an attempt times out before the connection is refused.
    Await.asserted(() -> assertFails("UNREACHABLE", () -> client.lock(name).acquire(WAIT)));
  }

  @Test
  void sweepsAPutThatArrivesAfterTheCleanup() {
    Trimaran client = client();
    LockHandle holder = client.lock(name).acquire(WAIT);
    var late =
        Backend.cluster().onRequest("Txn").keyPrefix(name + "/").delay(Duration.ofMillis(700));
    Future<?> canceled = threads.submit(() -> client.lock(name).acquire(WAIT));
    Await.until("the put is on its way", late::hasFired);
    canceled.cancel(true);
    Await.until(
        "the put is applied",
        () -> raw().get(name).join().getHeader().getRevision() > holder.token());
    awaitKeys(1);
    assertThat(keys().getFirst().getCreateRevision()).isEqualTo(holder.token());
  }

  @Test
  void finishesAFailedReleaseInTheBackground() {
    LockHandle handle = client().lock(name).acquire(WAIT);
    var fault = Backend.cluster().onRequest("DeleteRange").key(handle.key()).always().reject();
    closing(fault::remove);
    Future<?> release = threads.submit(handle::close);
    Await.until("the delete fails", fault::hasFired);
    release.cancel(true);
    awaitKeys(0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void keepsTheSessionWhenTheConnectedLeaderIsPausedOrPartitioned(boolean isPaused) {
    Duration ttl = Duration.ofSeconds(3);
    // Such a short session can expire on a stalled machine, so the scenario may be retried.
    Await.until(
        "a session survives",
        () -> {
          TrimaranNode leader = Backend.cluster().keyValueLeader();
          String leaderFirst =
              Stream.concat(Stream.of(leader), Backend.cluster().nodes().stream())
                  .map(node -> node.etcdEndpoint().getAuthority())
                  .distinct()
                  .collect(Collectors.joining(","));
          try (Trimaran client =
              Trimaran.builder().etcd(leaderFirst).timeout(WAIT).sessionTtl(ttl).build()) {
            LockHandle handle = client.lock(name).acquire(WAIT);
            var lost = new CountDownLatch(1);
            handle.onLost(lost::countDown);
            var _ = isPaused ? leader.pause() : leader.partition();
            Future<LockHandle> waiter = threads.submit(() -> client.lock(name).acquire(WAIT));
            boolean hasSurvived = !lost.await(ttl.toSeconds(), TimeUnit.SECONDS) && handle.isHeld();
            handle.close();
            assertThat(result(waiter).token()).isGreaterThan(handle.token());
            return hasSurvived;
          } finally {
            leader.resume().heal();
            Backend.cluster().awaitRecovery();
          }
        });
  }

  @Test
  void reportsALostLockWithoutAResponseFromTheCluster() {
    TrimaranNode node = Backend.cluster().nodes().getLast();
    Trimaran client =
        closing(
            Trimaran.builder()
                .etcd(node.etcdEndpoint().toString())
                .timeout(WAIT)
                .sessionTtl(Duration.ofSeconds(1))
                .build());
    LockHandle handle = client.lock(name).acquire(WAIT);
    node.pause();
    try {
      awaitLoss(handle);
    } finally {
      node.resume();
      Backend.cluster().awaitRecovery();
    }
    assertThat(client.lock(name).acquire(WAIT).token()).isGreaterThan(handle.token());
  }
}
