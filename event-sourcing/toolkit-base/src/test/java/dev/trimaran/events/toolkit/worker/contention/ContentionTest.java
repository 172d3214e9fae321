package dev.trimaran.events.toolkit.worker.contention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.testsupport.Await;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ContentionTest {
  private static final ParallelCall.Timer UNTIMED =
      new ParallelCall.Timer() {
        @Override
        public void beginWait() {}

        @Override
        public void endWait() {}
      };

  @Test
  void aGateAdmitsInOrderAndOmitsAnInterruptedThread() throws InterruptedException {
    var gate = new Gate(1, Duration.ofDays(1));
    List<Thread> waiting = new ArrayList<>();
    List<Thread> admitted = new CopyOnWriteArrayList<>();
    try (Permit _ = gate.enter()) {
      for (int i = 0; i < 3; i++) {
        Thread thread =
            Thread.ofPlatform()
                .start(() -> {
                  try (Permit permit = gate.enter()) {
                    if (!permit.equals(Permit.NONE)) {
                      admitted.add(Thread.currentThread());
                    }
                  }
                });
        awaitQueued(thread);
        waiting.add(thread);
      }
      waiting.getFirst().interrupt();
      waiting.removeFirst().join();
      assertThat(admitted).isEmpty();
    }
    Await.until("the others are admitted", () -> admitted.equals(waiting));
  }

  @Test
  void callsShareOnlyASuccessfulCheckThatBeganAfterTheirRequests() throws Exception {
    var shared = new SharedCheck(Duration.ofDays(1));
    var checks = new AtomicLong();
    List<FutureTask<Boolean>> calls = new ArrayList<>();
    BooleanSupplier failsOnce = () -> checks.incrementAndGet() > 1;
    BooleanSupplier earlier =
        () -> {
          for (int i = 0; i < 3; i++) {
            calls.add(
                new FutureTask<>(() -> ParallelCall.run(UNTIMED, () -> shared.passes(failsOnce))));
            awaitQueued(Thread.ofPlatform().start(calls.getLast()));
          }
          return true;
        };
    ParallelCall.run(UNTIMED, () -> shared.passes(earlier));
    assertThat(calls).extracting(call -> call.get()).containsExactly(false, true, true);
    assertThat(checks).hasValue(2);
  }

  @Test
  void admitsAnUrgentThreadBeforeQueuedThreads() {
    var gate = new Gate(1, Duration.ofDays(1));
    List<Boolean> admitted = new CopyOnWriteArrayList<>();
    try (Permit _ = gate.enter()) {
      for (boolean isUrgent : List.of(false, true)) {
        awaitQueued(
            Thread.ofPlatform()
                .start(() -> {
                  try (Permit _ = isUrgent ? gate.enterUrgently() : gate.enter()) {
                    admitted.add(isUrgent);
                  }
                }));
      }
    }
    Await.until("both are admitted", () -> admitted.size() == 2);
    assertThat(admitted).containsExactly(true, false);
  }

  @Test
  void aPermitThatIsNeverClosedExpires() {
    var gate = new Gate(1, Duration.ofMillis(1));
    gate.enter();
    assertThat(gate.enter()).isNotEqualTo(Permit.NONE);
  }

  @Test
  void onlyTheFirstConnectionOfAParallelCallNeedsAPermit() throws Exception {
    try (var pool = new HikariDataSource()) {
      pool.setMaximumPoolSize(3);
      PoolShare share = PoolShare.ofLogs(pool);
      assertThat(share).isSameAs(PoolShare.ofLogs(pool));
      assertThat(share.spare()).isEqualTo(2);
      assertThat(share.acquire()).isEqualTo(Permit.NONE);
      ParallelCall.run(
          UNTIMED,
          () -> {
            try (Permit _ = share.acquire()) {
              assertThat(share.acquire()).isEqualTo(Permit.NONE);
            }
            return assertThat(share.acquire()).isNotEqualTo(Permit.NONE);
          });
    }
  }

  @Test
  @Tag("slow")
  void onlyAnExhaustedPoolLowersTheLimitWhichThenRecovers() throws Exception {
    List<Integer> limits = new ArrayList<>();
    var nowMs = new AtomicLong();
    var throttle = new CallThrottle(8, nowMs::get, limits::add);
    var timeout = new IllegalStateException(poolTimeout());

    fail(throttle, new SQLTransientConnectionException("an error of a driver"));
    assertThat(limits).isEmpty();
    fail(throttle, timeout);
    fail(throttle, timeout);
    assertThat(limits).containsExactly(4, 2, 1);
    nowMs.set(CallThrottle.RECOVERY.toMillis());
    fail(throttle, timeout);
    assertThat(limits).containsExactly(4, 2, 1, 1);
  }

  @Test
  void theThrottleTellsAConnectionLimitFromAnOutage() throws Exception {
    List<Integer> limits = new ArrayList<>();
    var throttle = new CallThrottle(2, () -> 0, limits::add);
    StackTraceElement[] inPool = poolTimeout().getStackTrace();
    for (String state : List.of("08001", "53300")) {
      assertThat(limits).isEmpty();
      var timeout =
          new SQLTransientConnectionException("", state, new SQLException("refused", state));
      timeout.setStackTrace(inPool);
      fail(throttle, timeout);
    }
    assertThat(limits).containsExactly(1);
  }

  @Test
  void callsThatIgnoreTheirTimeoutDoNotFillTheThrottle() {
    var throttle = new CallThrottle(2, () -> 0, limit -> {});
    var begun = new AtomicLong();
    var result = new CompletableFuture<Boolean>();
    Supplier<Boolean> hangs =
        () -> {
          begun.incrementAndGet();
          return result.join();
        };
    try {
      for (int calls = 1; calls <= 3; calls++) {
        Thread thread =
            Thread.ofPlatform()
                .start(
                    new FutureTask<>(
                        () -> ParallelCall.run(UNTIMED, () -> throttle.run(hangs, each -> null))));
        Await.until("the call blocks", () -> LockSupport.getBlocker(thread) != null);
        assertThat(begun).hasValue(calls);
      }
    } finally {
      result.complete(true);
    }
  }

  private static Throwable poolTimeout() throws SQLException {
    try (var pool = new HikariDataSource()) {
      pool.setJdbcUrl("jdbc:h2:mem:");
      pool.setMaximumPoolSize(1);
      pool.setConnectionTimeout(250);
      try (var _ = pool.getConnection()) {
        return catchThrowable(pool::getConnection);
      }
    }
  }

  private static void awaitQueued(Thread thread) {
    Await.until("the thread waits", () -> LockSupport.getBlocker(thread) instanceof Condition);
  }

  private static void fail(CallThrottle throttle, Exception failure) throws Exception {
    Exception result = ParallelCall.run(UNTIMED, () -> throttle.run(() -> failure, each -> each));
    assertThat(result).isSameAs(failure);
  }
}
