package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.process.JobBuilder;
import dev.trimaran.events.toolkit.process.JobCall;
import dev.trimaran.events.toolkit.process.JobWorker;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method of a singleton bean on one instance for each period, with the guarantees of {@link
 * JobWorker}. The job's state is stored in the event log. The method returns {@code void}, and has
 * either no parameter or a {@link JobCall}. Proxies apply, so a {@code @Transactional} method
 * commits before the run counts as finished.
 *
 * <p>Set either {@link #cron} and {@link #zone}, or {@link #fixedRate}. All strings may contain
 * <code>${...}</code> placeholders. To change the retry policy or the lease, return {@code
 * store.job(name, function).every(...)} from a {@code @Bean} method, without calling {@code
 * start()}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface ScheduledJob {

  /**
   * The job's name. It identifies the job's state in the log, so a job with a new name is a new
   * job.
   */
  String value();

  /**
   * The expression for {@link JobBuilder#cron}, or {@code -} to disable the job on this instance.
   */
  String cron() default "";

  /** The time zone of {@link #cron}, such as {@code Europe/Berlin} or {@code UTC}. */
  String zone() default "";

  /** The duration for {@link JobBuilder#every}, such as {@code 15m}. */
  String fixedRate() default "";

  /** See {@link JobBuilder#allMissedPeriods}. */
  boolean allMissedPeriods() default false;

  /** How long a run may take, such as {@code 2h}. See {@link JobBuilder#callTimeout}. */
  String callTimeout() default "";
}
