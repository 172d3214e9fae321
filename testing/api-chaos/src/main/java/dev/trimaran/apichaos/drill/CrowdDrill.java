package dev.trimaran.apichaos.drill;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Ten thousand threads of one client contend for one lock, until a few hundred have held it. */
final class CrowdDrill {
  private static final int THREADS = 10_000;
  private static final int TURNS = 100;

  private CrowdDrill() {}

  static String run(Stage stage) throws InterruptedException {
    try (Trimaran client = stage.client().build();
        Trimaran other = stage.client().build();
        LockHandle unrelated = client.lock("unrelated").acquire(Stage.WAIT)) {
      List<Long> tokens = new CopyOnWriteArrayList<>();
      Runnable contend =
          () -> {
            try (LockHandle lock = client.lock("stock").acquire(Duration.ofDays(1))) {
              // The bug: a thread passes its hold on to the next thread of the same client.
              tokens.add(stage.hasBug && tokens.size() % 2 == 1 ? tokens.getLast() : lock.token());
            } catch (TrimaranException e) {
              stage.check(e.is(Rejected.Reason.INTERRUPTED), "a waiter failed: " + e.getMessage());
            }
          };
      ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
      try {
        for (int i = 0; i < THREADS; i++) {
          threads.execute(contend);
        }
        stage.cluster.await("the crowd makes progress", () -> tokens.size() >= TURNS);
        other.lock("stock").acquire(Stage.WAIT).close();
        stage.check(tokens.size() < THREADS, "another client had to wait for the whole crowd");
      } finally {
        threads.shutdownNow();
        threads.close();
      }
      stage.check(
          tokens.equals(List.copyOf(new TreeSet<>(tokens))),
          "a holder's token was not greater than the one before");

      var totals = client.map("totals", String.class, Integer.class);
      stage.inParallel(TURNS, i -> totals.compute("sum", (key, sum) -> sum == null ? 1 : sum + 1));
      stage.check(totals.get("sum").equals(Optional.of(TURNS)), "a concurrent update is missing");
      stage.check(unrelated.isHeld(), "the crowd has cost the client its session");
      return "%s threads waited, %s held the lock, %s changed one entry"
          .formatted(THREADS, tokens.size(), TURNS);
    }
  }
}
