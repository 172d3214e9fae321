package dev.trimaran.spring.events;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.process.JobBuilder;
import dev.trimaran.events.toolkit.process.JobCall;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;

/** Turns the {@link ScheduledJob} methods of all beans into jobs. */
record JobMethods(ConfigurableListableBeanFactory beans) {

  /** Validates the annotated methods, and returns the jobs that are enabled. */
  List<JobBuilder> jobs() {
    List<JobBuilder> jobs = new ArrayList<>();
    for (BeanMethod<ScheduledJob> method : LazyWorkers.findAll(beans, ScheduledJob.class)) {
      if (!resolve(method.annotation().cron()).equals(Scheduled.CRON_DISABLED)) {
        method.define(beans, store -> jobs.add(job(method, store)));
      }
    }
    return jobs;
  }

  private JobBuilder job(BeanMethod<ScheduledJob> method, EventStore store) {
    Checks.argument(
        AnnotatedElementUtils.getMergedRepeatableAnnotations(method.method(), Scheduled.class)
            .isEmpty(),
        "it would also run on every instance; remove @Scheduled");
    Class<?>[] parameters = method.method().getParameterTypes();
    Checks.argument(
        parameters.length == 0 || (parameters.length == 1 && parameters[0] == JobCall.class),
        "its only parameter can be a JobCall");
    ScheduledJob annotation = method.annotation();
    JobBuilder job = store.job(resolve(annotation.value()), method.invoker(beans)::invoke);
    String cron = resolve(annotation.cron());
    String zone = resolve(annotation.zone());
    String rate = resolve(annotation.fixedRate());
    Checks.argument(cron.isEmpty() != rate.isEmpty(), "set exactly one of cron and fixedRate");
    if (cron.isEmpty()) {
      Checks.argument(
          zone.isEmpty(), "a fixed rate counts from 1970 in UTC; remove zone, or use cron");
      job.every(DurationStyle.detectAndParse(rate));
    } else {
      Checks.argument(
          !zone.isEmpty(),
          "instances can have different default time zones; add zone = \"UTC\", or a zone"
              + " such as \"Europe/Berlin\"");
      job.cron(cron, ZoneId.of(zone));
    }
    String timeout = resolve(annotation.callTimeout());
    if (!timeout.isEmpty()) {
      job.callTimeout(DurationStyle.detectAndParse(timeout));
    }
    return annotation.allMissedPeriods() ? job.allMissedPeriods() : job;
  }

  private String resolve(String text) {
    return Objects.requireNonNullElse(beans.resolveEmbeddedValue(text), "").strip();
  }
}
