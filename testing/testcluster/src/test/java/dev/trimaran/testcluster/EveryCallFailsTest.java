package dev.trimaran.testcluster;

import static dev.trimaran.testcluster.model.FailureMode.LOSE_REPLY;
import static dev.trimaran.testcluster.model.FailureMode.NOSCRIPT;
import static dev.trimaran.testcluster.model.FailureMode.OUTAGE;
import static dev.trimaran.testcluster.model.FailureMode.READONLY;
import static dev.trimaran.testcluster.model.FailureMode.REJECT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testsupport.Await;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.exceptions.JedisNoScriptException;

@Tag("slow")
class EveryCallFailsTest {

  private static List<String> run(String sample, Map<String, String> parameters) {
    Samples.run = 0;
    return run(selectMethod(Samples.class, sample), parameters);
  }

  /** Selects one run by its position, as an IDE does. */
  private static List<String> rerun(String sample, int position) {
    return run(
        selectUniqueId(
            "[engine:junit-jupiter]/[class:%s]/[test-template:%s()]/[test-template-invocation:#%s]"
                .formatted(Samples.class.getName(), sample, position)),
        Map.of());
  }

  static List<String> failures(List<String> results) {
    return results.stream().filter(result -> result.startsWith("FAILED")).toList();
  }

  /**
   * Runs one of the samples, and returns the names of the passed runs and the messages of failures.
   */
  static List<String> run(DiscoverySelector selector, Map<String, String> parameters) {
    List<String> results = new ArrayList<>();
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(selector)
            .configurationParameter("samples", "true")
            .configurationParameters(parameters);
    LauncherFactory.create()
        .execute(
            request.build(),
            new TestExecutionListener() {
              @Override
              public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (test.isTest() || result.getThrowable().isPresent()) {
                  results.add(
                      result
                          .getThrowable()
                          .map(e -> result.getStatus() + " " + e.getMessage())
                          .orElse(test.getDisplayName()));
                }
              }
            });
    return results;
  }

  @Test
  void aRepeatedChargeIsFoundAndCanBeReplayed() {
    String failure =
        "FAILED call 2, INCRBY balance 100: executed, reply lost: expected: \"100\" but was: \"200\"%n"
                .formatted()
            + "To repeat only this run, add -Dtrimaran.call=INCRBY-balance:LOSE_REPLY";
    assertThat(run("chargesTwice", Map.of()))
        .containsExactly(
            "no faults",
            "call 1, GET balance: rejected",
            "call 1, GET balance: executed, reply lost",
            "call 2, INCRBY balance 100: rejected",
            failure);
    assertThat(run("chargesTwice", Map.of("trimaran.call", "2:LOSE_REPLY")))
        .containsExactly("no faults", failure);
    assertThat(run("chargesTwice", Map.of("trimaran.call", "9")).getLast())
        .contains("1:REJECT to 2:LOSE_REPLY");
  }

  @Test
  void callsWithRandomKeysAreRecognized() {
    assertThat(run("setsRandomKeys", Map.of()))
        .hasSize(5)
        .noneMatch(result -> result.contains("never fired") || result.startsWith("FAILED"));
  }

  @Test
  void failsIfNoFaultFiresInItsOwnCalls() {
    assertThat(failures(run("callsOnlyOnce", Map.of())))
        .singleElement()
        .asString()
        .contains("never fired", "DBSIZE");
    assertThat(failures(run("callsOnlyOnceWhilePolling", Map.of())))
        .singleElement()
        .asString()
        .contains("own calls never fired", "DBSIZE");
    assertThat(run("selectsAnUnusedCommand", Map.of()).getFirst())
        .contains("never fired", "DEL: rejected", "Requests seen: UNLINK color");
  }

  @Test
  void reportsAOneTimeRequestAndExploresItsReplacement() {
    assertThat(run("warmsUp", Map.of()))
        .containsExactly(
            "no faults",
            "ABORTED call 1, SET color red: rejected: the fault never fired, because this run did not"
                + " make the call. Requests seen: GET color",
            "call 2, GET color: rejected");
    assertThat(rerun("warmsUp", 2)).singleElement().asString().contains("FAILED", "never fired");
  }

  @Test
  void repeatsTheSameCallAlthoughThePollsDiffer() {
    List<String> failure = failures(run("chargesAfterPolls", Map.of()));
    assertThat(failure).singleElement().asString().contains("call 3, INCRBY balance 100");
    assertThat(rerun("chargesAfterPolls", 4)).isEqualTo(failure);
    assertThat(
            failures(
                run(
                    selectMethod(Samples.class, "chargesAfterPolls"),
                    Map.of("trimaran.call", "3:LOSE_REPLY"))))
        .isEqualTo(failure);
    assertThat(rerun("chargesAfterPolls", 99))
        .singleElement()
        .asString()
        .contains("FAILED", "no record");
    assertThat(rerun("alwaysFails", 2)).singleElement().asString().contains("FAILED", "no record");
  }

  @Test
  void repeatingOnlyAFailedFirstRunDoesNotPass() {
    assertThat(failures(run("failsOnlyAtFirst", Map.of()))).hasSize(1);
    assertThat(failures(rerun("failsOnlyAtFirst", 1)))
        .singleElement()
        .asString()
        .contains("explored none");
    assertThat(failures(run(selectMethod(Samples.class, "failsOnlyAtFirst"), Map.of()))).isEmpty();
    assertThat(rerun("failsOnlyAtFirst", 1)).containsExactly("no faults");
  }

  @Test
  void findsABugInACallThatEqualsAPoll() {
    assertThat(failures(run("readsAPolledKey", Map.of())))
        .singleElement()
        .asString()
        .contains("GET flags", "JedisDataException");
  }

  @Test
  void pollsDoNotCountTowardMaxCalls() {
    List<String> results = run("pollsQuickly", Map.of());
    assertThat(failures(results)).isEmpty();
    assertThat(results).contains("call 1, SET color red: rejected");
  }

  @Test
  void anOutageEndsWithItsRun() {
    assertThat(run("leavesAnOutage", Map.of()))
        .containsExactly(
            "no faults",
            "call 1, INCR a: " + OUTAGE.description(),
            "call 2, INCR b: " + OUTAGE.description());
  }

  @Test
  void aRetryThatEqualsAPollSucceeds() {
    assertThat(failures(run("retriesOnceWhilePolling", Map.of()))).isEmpty();
  }

  @Test
  void plansOnlyTheModesThatApply() {
    assertThat(run("readsAndWrites", Map.of()))
        .containsExactly("no faults", "call 1, SET color red: " + READONLY.description());
  }

  @Test
  void noFaultIsTriedIfTheFirstRunIsUnusable() {
    assertThat(run("makesNoCall", Map.of())).singleElement().asString().contains("made no call");
    assertThat(run("makesTooManyCalls", Map.of()))
        .singleElement()
        .asString()
        .contains("maxCalls is 1");
    assertThat(run("alwaysFails", Map.of())).containsExactly("FAILED broken");
  }

  @Test
  void replaysACallByNameAndFailsIfTheCallIsMissing() {
    var name = Map.of("trimaran.call", "INCRBY-balance:LOSE_REPLY");
    Samples.run = 3;
    assertThat(run(selectMethod(Samples.class, "chargesAfterPolls"), name))
        .hasSize(2)
        .last()
        .asString()
        .contains("FAILED call 6, INCRBY balance");
    assertThat(run("callsOnlyOnce", name).getLast()).contains("FAILED cannot repeat", "DBSIZE");
  }

  @Test
  void aScriptHasOneNameWhetherOrNotItIsCached() {
    List<String> results = run("runsAScript", Map.of());
    assertThat(results).hasSize(4).noneMatch(result -> result.startsWith("ABORTED"));
    assertThat(failures(results))
        .map(failure -> failure.split("call=", 2)[1])
        .containsExactly("EVAL-sum:LOSE_REPLY", "EVAL-sum.2:LOSE_REPLY");
  }

  @Test
  void reportsTheWritesOfOtherThreadsThatWereHidden() {
    PrintStream console = System.out;
    var output = new ByteArrayOutputStream();
    System.setOut(new PrintStream(output, true, UTF_8));
    try {
      assertThat(run("waitsWithoutFaults", Map.of()).getLast())
          .contains("ABORTED", "withoutFaults: INCR worker.");
    } finally {
      System.setOut(console);
    }
    assertThat(output.toString(UTF_8).lines())
        .containsSequence(
            "trimaran: Samples.waitsWithoutFaults: 2 of 4 faults injected",
            "trimaran:   call 1, GET a: REJECT passed, LOSE_REPLY passed",
            "trimaran:   call 2, DBSIZE: REJECT never reached, LOSE_REPLY never reached",
            "trimaran:   writes hidden by withoutFaults: INCR setup, INCR worker");
  }

  @Test
  void laterFailuresPointToTheRunThatBrokeTheApplication() {
    assertThat(failures(run("losesItsWorker", Map.of())))
        .hasSize(3)
        .allMatch(failure -> failure.contains("No run has passed since call 1 (GET-a:REJECT)"));
  }

  /** Tests that fail on purpose, and that therefore run only inside the tests above. */
  @EnabledIf("isSelected")
  static class Samples {

    @RegisterExtension static TrimaranCluster cluster = TrimaranCluster.builder().cache().build();

    private static int run;

    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();

    @AfterEach
    void finishRun() {
      poller.close();
      run++;
    }

    /** Starts polling, and waits for the first polls. */
    private void poll(int count) throws InterruptedException {
      var polls = new CountDownLatch(count);
      var _ =
          poller.scheduleWithFixedDelay(
              () -> {
                retry(redis -> redis.get("flags"));
                polls.countDown();
              },
              0,
              5,
              MILLISECONDS);
      polls.await();
    }

    static boolean isSelected(ExtensionContext context) {
      return context.getConfigurationParameter("samples").isPresent();
    }

    private static void retry(Consumer<Jedis> command) {
      try (var redis = new Jedis(cluster.redisUri(), 30_000)) {
        command.accept(redis);
      } catch (JedisException e) {
        retry(command);
      }
    }

    @EveryCallFails
    void chargesTwice() {
      retry(redis -> redis.get("balance"));
      retry(redis -> redis.incrBy("balance", 100));
      cluster.withoutFaults(
          () -> retry(redis -> assertThat(redis.get("balance")).isEqualTo("100")));
    }

    @EveryCallFails(commands = "SET")
    void setsRandomKeys() {
      for (String key : List.of(UUID.randomUUID().toString(), UUID.randomUUID().toString())) {
        retry(redis -> redis.set(key, "1"));
      }
      retry(redis -> assertThat(redis.dbSize()).isEqualTo(2));
    }

    @EveryCallFails
    void callsOnlyOnce() {
      if (run == 0) {
        retry(Jedis::dbSize);
      }
    }

    @Test
    void selectsAnUnusedCommand() {
      cluster.onRequest("DEL").reject();
      retry(redis -> redis.unlink("color"));
    }

    @EveryCallFails(modes = REJECT)
    void callsOnlyOnceWhilePolling() throws InterruptedException {
      callsOnlyOnce();
      poll(2);
    }

    @EveryCallFails(modes = REJECT)
    void warmsUp() {
      retry(run == 0 ? redis -> redis.set("color", "red") : redis -> redis.get("color"));
    }

    @EveryCallFails(modes = LOSE_REPLY)
    void chargesAfterPolls() {
      for (int i = 0; i < 2 + run; i++) {
        retry(redis -> redis.incrBy("heartbeats", 1));
      }
      retry(redis -> redis.incrBy("balance", 100));
      cluster.withoutFaults(
          () -> retry(redis -> assertThat(redis.get("balance")).isEqualTo("100")));
    }

    @EveryCallFails(modes = REJECT, maxRepeats = 4, maxCalls = 1)
    void readsAPolledKey() {
      for (int i = 0; i < 5 + run; i++) {
        retry(redis -> redis.get("flags"));
      }
      try (var redis = new Jedis(cluster.redisUri(), 30_000)) {
        redis.get("flags");
      }
    }

    @EveryCallFails(modes = REJECT, maxCalls = 1)
    void pollsQuickly() throws InterruptedException {
      retry(redis -> redis.set("color", "red"));
      poll(run == 0 ? 5 : 1);
    }

    @EveryCallFails(modes = OUTAGE, outageMillis = 3_600_000)
    void leavesAnOutage() {
      assertThat(cluster.faults.outage(Service.CACHE)).isEmpty();
      try (var redis = new Jedis(cluster.redisUri(), 30_000)) {
        redis.incr("a");
        redis.incr("b");
      } catch (JedisException e) {
        assertThat(cluster.faults.outage(Service.CACHE)).isPresent();
      }
    }

    @EveryCallFails(modes = REJECT, maxRepeats = 2)
    void retriesOnceWhilePolling() throws InterruptedException {
      poll(0);
      try (var redis = new Jedis(cluster.redisUri(), 30_000)) {
        for (int i = 0; i < 5; i++) {
          try {
            redis.get("flags");
          } catch (JedisException e) {
            redis.get("flags");
          }
        }
      }
    }

    @EveryCallFails(modes = {READONLY, NOSCRIPT})
    void readsAndWrites() {
      retry(redis -> redis.get("color"));
      retry(redis -> redis.set("color", "red"));
    }

    @EveryCallFails(modes = LOSE_REPLY)
    void runsAScript() throws NoSuchAlgorithmException {
      String script = "return redis.call('INCRBY', KEYS[1], ARGV[1])";
      String hash =
          HexFormat.of()
              .formatHex(MessageDigest.getInstance("SHA-1").digest(script.getBytes(UTF_8)));
      for (String amount : List.of("1", "2")) {
        retry(redis -> {
          try {
            redis.evalsha(hash, 1, "sum", amount);
          } catch (JedisNoScriptException e) {
            redis.eval(script, 1, "sum", amount);
          }
        });
      }
      try (var observer = new Jedis(cluster.observerRedisUri(), 30_000)) {
        assertThat(observer.get("sum")).isEqualTo("3");
      }
    }

    @EveryCallFails
    void waitsWithoutFaults() {
      retry(redis -> redis.get("a"));
      callsOnlyOnce();
      Thread test = Thread.currentThread();
      cluster.withoutFaults(() -> {
        retry(redis -> redis.incr("setup"));
        CompletableFuture.runAsync(
                () -> {
                  Await.until("the test waits", () -> test.getState() == Thread.State.WAITING);
                  retry(redis -> redis.incr("worker"));
                },
                poller)
            .join();
      });
    }

    @EveryCallFails
    void losesItsWorker() {
      assertThat(run).as("the first fault has ended the worker").isLessThan(2);
      retry(redis -> redis.get("a"));
      retry(redis -> redis.get("b"));
    }

    @EveryCallFails
    void makesNoCall() {
      retry(Jedis::ping);
    }

    @EveryCallFails(maxCalls = 1)
    void makesTooManyCalls() {
      retry(Jedis::dbSize);
      retry(Jedis::dbSize);
    }

    @EveryCallFails
    void failsOnlyAtFirst() {
      retry(Jedis::dbSize);
      assertThat(run).isPositive();
    }

    @EveryCallFails
    void alwaysFails() {
      retry(Jedis::dbSize);
      throw new AssertionError("broken");
    }
  }
}
