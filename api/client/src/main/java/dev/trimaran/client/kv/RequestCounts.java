package dev.trimaran.client.kv;

import dev.trimaran.raft.client.KvException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.LongAdder;

/** Counts the requests of a {@link Store}. This class is thread-safe. */
public final class RequestCounts {
  private final LongAdder requests = new LongAdder();
  private final LongAdder failures = new LongAdder();
  private final LongAdder unknownOutcomes = new LongAdder();

  <R> CompletableFuture<R> count(CompletableFuture<R> reply) {
    requests.increment();
    var _ =
        reply.whenComplete((response, thrown) -> {
          if (thrown instanceof KvException failure) {
            failures.increment();
            unknownOutcomes.add(failure.definite() ? 0 : 1);
          }
        });
    return reply;
  }

  public long requests() {
    return requests.sum();
  }

  public long failures() {
    return failures.sum();
  }

  public long unknownOutcomes() {
    return unknownOutcomes.sum();
  }
}
