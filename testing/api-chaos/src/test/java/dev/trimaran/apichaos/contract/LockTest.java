package dev.trimaran.apichaos.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.FencedLock;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.raft.client.mvcc.KeyValue;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class LockTest extends LockFixture {
  @ParameterizedTest
  @EnumSource(Backend.class)
  void providesMutualExclusionWithIncreasingFencingTokens(Backend backend) throws Exception {
    List<Trimaran> clients = List.of(client(backend), client(backend));
    List<Long> tokens = new CopyOnWriteArrayList<>();
    List<Future<?>> contenders = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      Trimaran client = clients.get(i % 2);
      contenders.add(
          threads.submit(() -> {
            for (int round = 0; round < 5; round++) {
              try (LockHandle lock = client.lock(name).acquire(WAIT)) {
                tokens.add(lock.token());
                assertThat(client.lock(name).tryAcquire()).isEmpty();
                tokens.add(lock.token());
              }
            }
          }));
    }
    for (Future<?> contender : contenders) {
      result(contender);
    }
    assertThat(tokens).hasSize(60).isSorted();
    assertThat(Set.copyOf(tokens)).hasSize(30);
    assertThat(keys()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(Backend.class)
  void keepsWaitingWhenAWaiterAheadLeaves(Backend backend) throws Exception {
    FencedLock lock = client(backend).lock(name);
    FencedLock other = client(backend).lock(name);
    LockHandle holder = lock.acquire(WAIT);
    Future<LockHandle> leaving = threads.submit(() -> other.acquire(WAIT));
    awaitKeys(2);
    Future<LockHandle> staying =
        threads.submit(() -> lock.acquire(ChronoUnit.FOREVER.getDuration()));
    awaitKeys(3);
    leaving.cancel(true);
    awaitKeys(2);
    assertFails("LOCK_TIMEOUT", () -> other.acquire(Duration.ofMillis(50)));
    assertThat(keys()).hasSize(2);
    assertThat(staying).isNotDone();
    holder.close();
    assertThat(result(staying).token()).isEqualTo(keys().getFirst().getCreateRevision());
  }

  @ParameterizedTest
  @EnumSource(Backend.class)
  void ignoresNestedNames(Backend backend) {
    Trimaran client = client(backend);
    LockHandle outer = client.lock(name).acquire(WAIT);
    for (String nested : List.of("", "/", "b", "b/c", "*", ":", "{}", "é", "%", " ")) {
      assertThat(client.lock(name + "/" + nested).tryAcquire()).isPresent();
    }
    assertThat(client.lock(name).tryAcquire()).isEmpty();
    outer.close();
    assertThat(client.election(name).leader()).isEmpty();
    assertThat(client.lock(name).tryAcquire()).isPresent();
  }

  @ParameterizedTest
  @EnumSource(Backend.class)
  void reportsADeletedKeyAndReplacesARevokedSession(Backend backend) {
    FencedLock lock = client(backend).lock(name);
    LockHandle first = lock.acquire(WAIT);
    delete(first.key());
    awaitLoss(first);
    LockHandle second = lock.acquire(WAIT);
    revokeLeaseOf(second);
    assertThat(lock.tryAcquire()).isPresent();
    awaitLoss(second);
    first.close();
    second.close();
    assertThat(keys()).hasSize(1);
  }

  @Test
  void queuesAgainWhenAWaitersKeyIsDeleted() throws Exception {
    FencedLock lock = client().lock(name);
    LockHandle holder = lock.acquire(WAIT);
    Future<LockHandle> waiter = threads.submit(() -> lock.acquire(WAIT));
    awaitKeys(2);
    delete(keys().getLast().getKey().toStringUtf8());
    holder.close();
    long token = result(waiter).token();
    assertThat(keys()).extracting(KeyValue::getCreateRevision).containsExactly(token);
  }

  @Test
  void releasesEverythingWhenTheClientCloses() throws Exception {
    Trimaran client = client();
    LockHandle holder = client.lock(name).acquire(WAIT);
    Future<?> waiter = threads.submit(() -> client.lock(name).acquire(WAIT));
    awaitKeys(2);
    client.close();
    assertThat(keys()).isEmpty();
    awaitLoss(holder);
    assertThatThrownBy(() -> result(waiter)).hasCauseInstanceOf(TrimaranException.class);
    assertFails("CLOSED", () -> client.lock(name).tryAcquire());
    assertFails("CLOSED", () -> client.schedule(name, WAIT, () -> {}));
  }

  @Test
  void bindsTheLockViewToItsThread() throws Exception {
    Trimaran client = client();
    Lock lock = client.lock(name).asLock();
    Thread.currentThread().interrupt();
    lock.lock();
    assertThatThrownBy(lock::lockInterruptibly).isInstanceOf(InterruptedException.class);
    assertThat(client.lock(name).asLock().tryLock()).isTrue();
    lock.unlock();
    assertThat(result(threads.submit(() -> lock.tryLock(1, TimeUnit.MILLISECONDS)))).isFalse();
    assertThatThrownBy(() -> result(threads.submit(lock::unlock)))
        .hasCauseInstanceOf(IllegalMonitorStateException.class);
    Thread.currentThread().interrupt();
    lock.unlock();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(keys()).isEmpty();

    lock.lock();
    client.close();
    assertFails("LOCK_LOST", lock::lock);
    assertFails("LOCK_LOST", lock::unlock);
    assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
  }

  @Test
  void holdsThousandsOfLocksAndReportsEachLoss() throws Exception {
    Trimaran client = client();
    List<LockHandle> handles = new ArrayList<>();
    for (var batch :
        IntStream.range(0, 100)
            .mapToObj(i ->
                threads.submit(() ->
                    IntStream.range(0, 20)
                        .mapToObj(j -> client.lock(name + "/" + i + "-" + j).acquire(WAIT))
                        .toList()))
            .toList()) {
      handles.addAll(result(batch));
    }
    LockHandle last = handles.removeLast();
    delete(last.key());
    awaitLoss(last);
    assertThat(handles).allMatch(LockHandle::isHeld).hasSameSizeAs(keys());
  }

  @Test
  void rejectsInvalidArguments() {
    Trimaran client = client();
    assertFails("USAGE", () -> client.lock(""));
    assertFails("USAGE", () -> client.lock(name).acquire(Duration.ofSeconds(-1)));
    assertFails("USAGE", () -> Trimaran.builder().sessionTtl(Duration.ofSeconds(301)));
  }

  @ParameterizedTest
  @EnumSource(Backend.class)
  void isMutuallyExclusiveWithJetcdLocks(Backend backend) throws Exception {
    FencedLock lock = client(backend).lock(name);
    Client jetcd = closing(Client.builder().endpoints(backend.etcdEndpoint()).build());
    long lease = result(jetcd.getLeaseClient().grant(300)).getID();
    LockHandle ours = lock.acquire(WAIT);
    var theirs = jetcd.getLockClient().lock(ByteSequence.from(name, UTF_8), lease);
    awaitKeys(2);
    Future<LockHandle> next = threads.submit(() -> lock.acquire(WAIT));
    awaitKeys(3);
    assertThat(theirs).isNotDone();
    ours.close();
    ByteSequence key = result(theirs).getKey();
    assertThat(lock.tryAcquire()).isEmpty();
    assertThat(next).isNotDone();
    result(jetcd.getLockClient().unlock(key));
    assertThat(result(next).isHeld()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(Backend.class)
  void isMutuallyExclusiveWithEtcdctlLocks(Backend backend) throws Exception {
    assumeTrue(
        Stream.of(System.getenv("PATH").split(":"))
            .anyMatch(part -> Files.isExecutable(Path.of(part, "etcdctl"))),
        "etcdctl is not installed");
    FencedLock lock = client(backend).lock(name);
    LockHandle ours = lock.acquire(WAIT);
    Process etcdctl =
        new ProcessBuilder(
                "etcdctl",
                "--endpoints=" + backend.etcdEndpoint(),
                "--dial-timeout=60s",
                "lock",
                "--ttl=300",
                name)
            .start();
    try {
      Future<String> theirs = threads.submit(() -> etcdctl.inputReader(UTF_8).readLine());
      awaitKeys(2);
      assertThat(lock.tryAcquire(Duration.ofMillis(50))).isEmpty();
      assertThat(theirs).isNotDone();
      ours.close();
      assertThat(result(theirs)).startsWith(name + "/");
      assertThat(lock.tryAcquire(Duration.ofMillis(50))).isEmpty();
      etcdctl.destroy();
      assertThat(lock.tryAcquire(WAIT)).isPresent();
    } finally {
      etcdctl.destroyForcibly();
    }
  }
}
