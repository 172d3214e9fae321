package dev.trimaran.spring.job;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes a {@code @Scheduled} method of a singleton bean start at most once for each period in the
 * cluster, instead of on every instance.
 *
 * <p>The method needs exactly one {@code fixedRate} or {@code cron} schedule, and must finish its
 * work before it returns. It runs on the job's own thread, through the bean's proxy. {@link
 * JobRun#current()} returns its lock. A direct call of the method is an ordinary call, without a
 * lock.
 *
 * <p>An exception goes to the error handler of the application's scheduler, and the actuator lists
 * the job among the scheduled tasks.
 *
 * <p>A {@code @Transactional} method commits before the lock is released. At shutdown, running jobs
 * have {@code spring.lifecycle.timeout-per-shutdown-phase} to finish. The client closes after the
 * application's beans, which interrupts the remaining jobs and releases all locks. An embedded
 * member stops last.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface OncePerCluster {
  /**
   * The job's name, which may contain {@code ${...}} placeholders. It is not derived from the
   * method, because a renamed method would then run twice during a deployment.
   */
  String value();
}
