package dev.trimaran.apichaos.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.Election;
import dev.trimaran.client.api.Job;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.api.Schedule;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ElectionAndJobTest extends LockFixture {
  private static final Duration PERIOD = Duration.ofMillis(250);

  private final String periodKey = "trimaran/jobs/" + name + "/period";
  private final List<Instant> started = new CopyOnWriteArrayList<>();
  private final List<LockHandle> running = new CopyOnWriteArrayList<>();

  private void runUntilInterrupted(LockHandle lock) throws InterruptedException {
    running.add(lock);
    try {
      new CountDownLatch(1).await();
    } finally {
      running.remove(lock);
    }
  }

  @ParameterizedTest
  @EnumSource(Backend.class)
  void interruptsADeposedLeaderWhichCampaignsAgain(Backend backend) {
    Election election = client(backend).election(name);
    List<String> seen = new CopyOnWriteArrayList<>();
    election.observe(leader -> seen.add(leader.orElse("none")));
    Await.until("the observer starts", () -> seen.size() == 1);
    var first = election.campaign("a", this::runUntilInterrupted);
    Await.until("a leads", () -> seen.size() == 2 && running.size() == 1);
    var second = client(backend).election(name).campaign("b", this::runUntilInterrupted);
    awaitKeys(2);
    assertThat(second.isLeader()).isFalse();

    revokeLeaseOf(running.getFirst());
    Await.until("b leads", () -> seen.size() == 3 && second.isLeader() && !first.isLeader());
    assertThat(election.leader()).contains("b");
    awaitKeys(2);
    second.close();
    Await.until("a leads again", () -> seen.size() == 4 && first.isLeader());
    first.close();
    assertThat(running).isEmpty();
    Await.asserted(() -> assertThat(seen).containsExactly("none", "a", "b", "a", "none"));
  }

  @ParameterizedTest
  @EnumSource(Backend.class)
  void startsEachPeriodAtMostOnceAndSurvivesAFailedRun(Backend backend) {
    for (int i = 0; i < 3; i++) {
      client(backend)
          .schedule(
              name,
              PERIOD,
              (period, lock) -> {
                started.add(period);
                if (started.size() == 1) {
                  throw new IOException("expected by the test");
                }
              });
    }
    Await.until("several periods have run", () -> started.size() >= 5);
    assertThat(List.copyOf(started))
        .doesNotHaveDuplicates()
        .isSorted()
        .allMatch(period -> period.toEpochMilli() % PERIOD.toMillis() == 0);
  }

  @Test
  void runsAPeriodWhoseClaimLostItsReply() {
    Trimaran client = client();
    var fault = Backend.cluster().onRequest("Txn").key(periodKey).loseReply();
    var only = new AtomicReference<>(Instant.MIN);
    Schedule once =
        after -> {
          only.compareAndSet(Instant.MIN, after.plus(PERIOD));
          return Optional.ofNullable(only.get()).filter(after::isBefore);
        };
    client.schedule(name, once, (period, lock) -> started.add(period));
    Await.asserted(() -> assertThat(started).containsExactly(only.get()));
    assertThat(fault.hasFired()).isTrue();
  }

  @Test
  void skipsPeriodsWhileARunHoldsTheLock() {
    Trimaran slow = client();
    slow.schedule(name, PERIOD, (period, lock) -> runUntilInterrupted(lock));
    assertFails("JOB_EXISTS", () -> slow.schedule(name, PERIOD, () -> {}));
    Await.until("the job runs", () -> running.size() == 1);
    var third = Backend.cluster().onRequest("Txn").key(periodKey).skip(2).reject();
    client().schedule(name, PERIOD, (period, lock) -> started.add(period));
    Await.until("two claims have failed", third::hasFired);
    assertThat(started).isEmpty();
    slow.close();
    assertThat(running).isEmpty();
    Await.until("the other instance runs", () -> !started.isEmpty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"2999-01-01T00:00:00Z", "not a time"})
  void reportsABlockedJobUntilItIsReset(String stored) {
    Trimaran client = client();
    raw().put(periodKey, stored).join();
    var third = Backend.cluster().onRequest("Range").key(periodKey).skip(2).reject();
    Job job = client.schedule(name, PERIOD, (period, lock) -> started.add(period));
    Await.until("two periods have passed", third::hasFired);
    assertThat(started).isEmpty();
    assertThat(client.health().problems())
        .singleElement()
        .asString()
        .contains("is blocked", periodKey);
    assertThat(job.reset()).isTrue();
    Await.until("the job runs", () -> !started.isEmpty());
    assertThat(client.health().problems()).isEmpty();
    assertThat(job.reset()).isFalse();
  }

  @ParameterizedTest
  @EnumSource(Backend.class)
  void rejectsAnotherNamespaceUnlessItSharesTheName(Backend backend) {
    client(backend).election(name).campaign("a", this::runUntilInterrupted);
    Await.until("a leads", () -> running.size() == 1);
    assertThat(keys().getFirst().getValue().toStringUtf8()).isEqualTo("a");

    Trimaran shop = client(backend, "shop/", "other");
    assertFails("OTHER_NAMESPACE", () -> shop.lock(name).tryAcquire());
    assertFails("OTHER_NAMESPACE", () -> shop.lock(name).acquire(WAIT));
    assertFails("OTHER_NAMESPACE", () -> shop.election(name).leader());
    try (var _ = shop.election(name).campaign("b", this::runUntilInterrupted)) {
      Await.asserted(() ->
          assertThat(shop.health().problems())
              .singleElement()
              .asString()
              .contains("'trimaran/'", "'shop/'"));
    }

    Trimaran sharing = client(backend, "", "name*");
    assertThat(sharing.election(name).leader()).contains("a");
    assertThat(sharing.lock(name).tryAcquire()).isEmpty();
    awaitKeys(1);
    sharing.election(name).campaign("c", this::runUntilInterrupted);
    awaitKeys(2);
    assertThat(client(backend).lock(name).tryAcquire(Duration.ofMillis(20))).isEmpty();
  }

  @Test
  void aHolderWithoutANamespaceExcludesEveryNamespace() {
    Trimaran shop = client(Backend.TRIMARAN, "shop/");
    raw().put(name + "/7a-1", "old").join();
    assertThat(shop.election(name).leader()).contains("old");
    assertThat(shop.lock(name).tryAcquire()).isEmpty();
    var candidate = shop.election(name).campaign("new", this::runUntilInterrupted);
    awaitKeys(2);
    assertFails("OTHER_NAMESPACE", () -> client().lock(name).acquire(WAIT));
    assertThat(candidate.isLeader()).isFalse();
    delete(name + "/7a-1");
    Await.until("the candidate leads", candidate::isLeader);
  }

  @Test
  void anotherScheduleWaitsUntilTheLastRunsInstanceStopsTheJob() {
    Trimaran old = client();
    var first = new AtomicReference<>(Instant.MIN);
    Schedule daily =
        after -> {
          first.compareAndSet(Instant.MIN, after.plus(PERIOD));
          return Optional.of(
              after.isBefore(first.get()) ? first.get() : first.get().plus(Duration.ofDays(1)));
        };
    Job job = old.schedule(name, daily, (period, lock) -> started.add(period));
    Await.until("the old schedule runs", () -> started.size() == 1);
    var fourth = Backend.cluster().onRequest("Range").key(periodKey).skip(3).reject();
    client().schedule(name, PERIOD, (period, lock) -> started.add(period));
    Await.until("three periods have passed", fourth::hasFired);
    assertThat(started).hasSize(1);
    job.close();
    Await.until("the new schedule runs", () -> started.size() > 1);
  }
}
