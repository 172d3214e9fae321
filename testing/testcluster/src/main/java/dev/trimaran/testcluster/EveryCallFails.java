package dev.trimaran.testcluster;

import dev.trimaran.testcluster.model.FailureMode;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs a test once for each request that it causes and each way in which that request can fail. Use
 * it instead of {@code @Test}, in a class that registers a {@link TrimaranCluster}.
 *
 * <p>A first run without faults records the requests of the test method, which are its
 * <em>calls</em>. Every further run starts from the same data and makes one call fail. Requests in
 * {@code @BeforeEach} and {@code @AfterEach} methods, in {@link TrimaranCluster#withoutFaults} and
 * the routine requests of client libraries are not calls. Neither are those of the {@link
 * TrimaranCluster#OBSERVER}. A reply that brings data to a waiting request, such as a blocking pop,
 * a watch or a lock, is a call of its own, even if the request is older than the test. A summary of
 * all runs goes to standard output.
 *
 * <p>A later run recognizes a call by its command, keys and values, or else by the closest
 * resemblance, so keys and values may be random. A run whose call does not recur, such as a poll or
 * a one-time request, is aborted. The last run fails if none of the test's own calls has recurred.
 *
 * <p>To repeat one run, select it in an IDE, or set the system property that its failure names,
 * such as {@code -Dtrimaran.call=INCRBY-balance:LOSE_REPLY}. If that run passes, the other calls
 * with the same command and keys follow. A selected run fails if its call does not recur. The calls
 * are stored for this purpose in {@code trimaran-calls}, under {@code target}, {@code build} or the
 * temporary directory.
 *
 * <p>Run the whole method once after a clean build or on another machine, before you select a run
 * in an IDE or by its number, as in {@code 7:LOSE_REPLY}. Surefire's {@code rerunFailingTestsCount}
 * also works.
 *
 * <p>The messages of Redis's Pub/Sub are not calls.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(CallRuns.class)
public @interface EveryCallFails {

  /**
   * Returns the ways in which each call fails. A mode is omitted for calls to which it does not
   * apply.
   */
  FailureMode[] modes() default {FailureMode.REJECT, FailureMode.LOSE_REPLY};

  /** Returns the Redis commands or gRPC methods that are calls. By default, all of them are. */
  String[] commands() default {};

  /** Returns the delay of {@link FailureMode#DELAY}, which should exceed the client's timeout. */
  long delayMillis() default 1_000;

  /**
   * Returns the maximum duration of an {@linkplain FailureMode#OUTAGE outage}, which should exceed
   * the client's timeout with all its retries. The default exceeds the toolkit's timeout of 10
   * seconds.
   */
  long outageMillis() default 12_000;

  /**
   * Returns the maximum number of calls, not counting polls. A test with more calls fails after its
   * first run.
   */
  int maxCalls() default 500;

  /**
   * Returns how often a request can be repeated on the same keys before it counts as a poll. Only
   * the first three repetitions of a poll during each line of the test method are made to fail.
   */
  int maxRepeats() default 25;
}
