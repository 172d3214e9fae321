package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.process.JobBuilder;
import dev.trimaran.events.toolkit.process.JobWorker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Runs the {@link ScheduledJob} methods and the {@link JobBuilder} beans for the lifetime of the
 * application.
 */
public final class ScheduledJobs implements SmartLifecycle {

  private final ConfigurableListableBeanFactory beans;
  private final boolean autoStart;
  private final Runs<JobWorker> runs = new Runs<>("job", JobWorker::close);

  ScheduledJobs(ConfigurableListableBeanFactory beans, boolean autoStart) {
    this.beans = beans;
    this.autoStart = autoStart;
  }

  /**
   * Returns the job with the given name. It is valid until the application stops.
   *
   * @throws IllegalStateException if this bean is not running that job
   */
  public JobWorker get(String job) {
    return runs.get(job);
  }

  @Override
  public void start() {
    List<JobBuilder> jobs = new ArrayList<>(new JobMethods(beans).jobs());
    jobs.addAll(beans.getBeansOfType(JobBuilder.class).values());
    runs.start(
        jobs,
        job -> {
          JobWorker worker = job.start();
          return Map.entry(worker.name(), worker);
        });
    if (!beans.getBeansOfType(JobWorker.class, false, false).isEmpty()) {
      runs.keepAlive();
    }
  }

  Map<String, JobWorker> all() {
    return runs.all();
  }

  @Override
  public void stop() {
    runs.stop();
  }

  @Override
  public boolean isRunning() {
    return runs.isRunning();
  }

  @Override
  public boolean isAutoStartup() {
    return autoStart;
  }

  /** Starts last, because a worker that starts from now would miss the events of an overdue run. */
  @Override
  public int getPhase() {
    return Runs.PHASE + 1;
  }
}
