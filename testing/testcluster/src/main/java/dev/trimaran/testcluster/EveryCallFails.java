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
 * <em>calls</em>. Every further run starts from empty data and makes one call fail. Requests in
 * {@code @BeforeEach} and {@code @AfterEach} methods, in {@link TrimaranCluster#withoutFaults} and
 * the routine requests of client libraries are not calls.
 *
 * <p>A call is recognized by its command and by the number of earlier calls with that command, so
 * keys and values may be random. A run fails if its call does not occur. To repeat one run, set the
 * system property that its failure names, such as {@code -Dtrimaran.call=7:LOSE_REPLY}.
 */
@Documented
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(CallRuns.class)
public @interface EveryCallFails {

  /** Returns the ways in which each call fails. */
  FailureMode[] modes() default {FailureMode.REJECT, FailureMode.LOSE_REPLY};

  /** Returns the Redis commands or gRPC methods that are calls. By default, all of them are. */
  String[] commands() default {};

  /** Returns the delay of {@link FailureMode#DELAY}, which should exceed the client's timeout. */
  long delayMillis() default 1_000;

  /** Returns the maximum number of calls. A test with more calls fails after its first run. */
  int maxCalls() default 500;
}
