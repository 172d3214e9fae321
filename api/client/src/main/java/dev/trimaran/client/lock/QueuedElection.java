package dev.trimaran.client.lock;

import dev.trimaran.base.codec.Utf8;
import dev.trimaran.client.api.Election;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.session.Worker;
import dev.trimaran.client.session.Workers;
import dev.trimaran.raft.client.KvClient;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An election, in which each contender's key has the candidate's value. */
final class QueuedElection implements Election {
  private static final Logger LOG = LoggerFactory.getLogger(QueuedElection.class);

  /** Keeps a task that returns or fails immediately from flooding the store. */
  private static final Duration CAMPAIGN_PAUSE = Duration.ofSeconds(1);

  private record RunningCandidate(Worker worker) implements Candidate {
    @Override
    public boolean isLeader() {
      return worker.isHolding();
    }

    @Override
    public void close() {
      worker.close();
    }
  }

  private final LockQueue queue;
  private final Workers workers;

  QueuedElection(LockQueue queue, Workers workers) {
    this.queue = queue;
    this.workers = workers;
  }

  @Override
  public Candidate campaign(String value, Task task) {
    Objects.requireNonNull(task, "task");
    if (!Utf8.isWellFormed(Objects.requireNonNull(value, "value"))) {
      throw TrimaranException.usage(
          "the candidate's value is not valid Unicode", "use a host name or an address");
    }
    return new RunningCandidate(
        workers.start(
            "election " + queue.name,
            worker -> {
              try (LockHandle leadership =
                  queue
                      .acquire(KvClient.bytes(value), LockQueue.FOREVER, worker::recovered)
                      .orElseThrow()) {
                worker.runHolding(leadership, task);
              }
              worker.pause(CAMPAIGN_PAUSE);
            }));
  }

  @Override
  public Optional<String> leader() {
    return leaderIn(queue.oldest());
  }

  private static Optional<String> leaderIn(Contenders.View view) {
    return view.contenders().stream().findFirst().map(holder -> holder.getValue().toStringUtf8());
  }

  @Override
  public Observation observe(Consumer<Optional<String>> listener) {
    Objects.requireNonNull(listener, "listener");
    var reported = new AtomicReference<Optional<String>>();
    Worker observer =
        workers.start(
            "observer of " + queue.name,
            worker -> {
              Contenders.View view = queue.oldest();
              worker.recovered();
              Optional<String> leader = leaderIn(view);
              if (!leader.equals(reported.getAndSet(leader))) {
                try {
                  listener.accept(leader);
                } catch (RuntimeException e) {
                  LOG.error("An observer of the election {} failed", queue.name, e);
                }
              }
              if (!worker.isStopped()) { // The listener may have swallowed the interrupt.
                queue.awaitChange(view);
              }
            });
    return observer::close;
  }
}
