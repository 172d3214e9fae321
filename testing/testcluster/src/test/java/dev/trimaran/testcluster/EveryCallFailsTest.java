package dev.trimaran.testcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

class EveryCallFailsTest {

  /**
   * Runs one of the samples, and returns the names of the passed runs and the messages of failures.
   */
  private static List<String> run(String sample, Map<String, String> parameters) {
    List<String> results = new ArrayList<>();
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(selectMethod(Samples.class, sample))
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
                          .map(e -> "FAILED " + e.getMessage())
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
            + "To repeat only this run, add -Dtrimaran.call=2:LOSE_REPLY";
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
        .noneMatch(result -> result.startsWith("FAILED"));
  }

  @Test
  void aFaultThatNeverFiresFailsItsRun() {
    assertThat(run("callsOnlyOnce", Map.of()).subList(1, 3))
        .allMatch(result -> result.contains("never fired"));
    assertThat(run("selectsAnUnusedCommand", Map.of()).getFirst())
        .contains("never fired", "DEL: rejected");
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

  /** Tests that fail on purpose, and that therefore run only inside the tests above. */
  @EnabledIf("isSelected")
  static class Samples {

    @RegisterExtension static TrimaranCluster cluster = TrimaranCluster.builder().cache().build();

    private static boolean hasCalled;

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
      if (!hasCalled) {
        hasCalled = true;
        retry(Jedis::dbSize);
      }
    }

    @Test
    void selectsAnUnusedCommand() {
      cluster.onRequest("DEL").reject();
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
    void alwaysFails() {
      retry(Jedis::dbSize);
      throw new AssertionError("broken");
    }
  }
}
