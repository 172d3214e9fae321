package dev.trimaran.client.job;

import dev.trimaran.client.api.Job;
import dev.trimaran.client.api.Schedule;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.Store;
import dev.trimaran.client.session.Session;
import dev.trimaran.client.session.Worker;
import dev.trimaran.client.session.Workers;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** The jobs that one client has scheduled. This class is thread-safe. */
public final class Jobs {
  private final Store store;
  private final Session session;
  private final Workers workers;
  private final String namespace;
  private final InstantSource clock;
  private final Map<String, Claims> scheduled = new ConcurrentHashMap<>();

  public Jobs(
      Store store, Session session, Workers workers, String namespace, InstantSource clock) {
    this.store = store;
    this.session = session;
    this.workers = workers;
    this.namespace = namespace;
    this.clock = clock;
  }

  public synchronized Job schedule(String name, Schedule schedule, Job.Task task) {
    var claims = new Claims(store, session, namespace, name);
    var loop =
        new JobLoop(
            claims,
            Objects.requireNonNull(schedule, "schedule"),
            Objects.requireNonNull(task, "task"),
            clock);
    if (scheduled.containsKey(name)) {
      throw TrimaranException.wrongState(
          "JOB_EXISTS",
          "this client has already scheduled the job " + name,
          "choose another name, or close the first job");
    }
    Worker worker = workers.start("job " + name, loop);
    scheduled.put(name, claims);
    return new Job() {
      @Override
      public boolean reset() {
        return claims.reset(clock);
      }

      @Override
      public void close() {
        worker.close();
        claims.close();
        scheduled.remove(name, claims);
      }
    };
  }

  /**
   * Reads each job's last claim, and describes the blocked jobs. Stops at the first failed read.
   */
  public List<String> problems() {
    List<String> problems = new ArrayList<>();
    try {
      for (Claims claims : scheduled.values()) {
        claims.problem(claims.last(), clock.instant()).ifPresent(problems::add);
      }
    } catch (TrimaranException e) {
      problems.add("cannot check the jobs: " + e.message());
    }
    return problems;
  }

  public boolean isEmpty() {
    return scheduled.isEmpty();
  }
}
