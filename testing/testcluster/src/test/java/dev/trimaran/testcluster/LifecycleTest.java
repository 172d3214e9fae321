package dev.trimaran.testcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Each test starts from the data of its own class and application. */
@Tag("slow")
class LifecycleTest {

  private static final String SAMPLE = "dev.trimaran.testcluster.LifecycleTest#isLaunched";
  private static final List<URI> STARTED = new CopyOnWriteArrayList<>();

  static boolean isLaunched(ExtensionContext context) {
    return context.getConfigurationParameter("samples").isPresent();
  }

  /** Returns the number of passed tests, after checking that the clusters have stopped. */
  private static long run(boolean isParallel, Class<?>... samples) {
    TestExecutionSummary summary = launch(isParallel, samples);
    for (var failure : summary.getFailures()) {
      throw new AssertionError(failure.getTestIdentifier().getUniqueId(), failure.getException());
    }
    return summary.getTestsSucceededCount();
  }

  private static TestExecutionSummary launch(boolean isParallel, Class<?>... samples) {
    String parallel = "junit.jupiter.execution.parallel.";
    var request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(Stream.of(samples).map(DiscoverySelectors::selectClass).toList())
            .configurationParameters(
                Map.of(
                    "samples",
                    "true",
                    ClassOrderer.DEFAULT_ORDER_PROPERTY_NAME,
                    ClassOrderer.OrderAnnotation.class.getName(),
                    parallel + "enabled",
                    Boolean.toString(isParallel),
                    parallel + "mode.default",
                    "concurrent",
                    parallel + "config.strategy",
                    "fixed",
                    parallel + "config.fixed.parallelism",
                    "4"));
    var listener = new SummaryGeneratingListener();
    STARTED.clear();
    FirstShop.INSTANCES.clear();
    LauncherFactory.create().execute(request.build(), listener);
    assertThat(STARTED)
        .isNotEmpty()
        .allSatisfy(uri ->
            assertThatThrownBy(() -> new Jedis(uri).ping())
                .isInstanceOf(JedisConnectionException.class));
    return listener.getSummary();
  }

  @Test
  void consecutiveClassesGetTheirOwnData() {
    assertThat(
            run(
                false,
                Plain.class,
                PerClass.class,
                FirstShop.class,
                Mail.class,
                SecondShop.class,
                Restarted.class))
        .isEqualTo(14);
  }

  @Test
  void parallelClassesTakeTurns() {
    assertThat(
            run(true, Plain.class, PerClass.class, FirstShop.class, Mail.class, SecondShop.class))
        .isEqualTo(12);
  }

  @Test
  void anApplicationDoesNotCarryASetupIntoTheNextClass() {
    assertThat(run(false, FirstAudit.class, SecondAudit.class)).isEqualTo(2);
  }

  @Test
  void skippedTestsDoNotFailAndStopTheirClusters() {
    assertThat(run(false, Skipped.class)).isZero();
  }

  @Test
  void everyFaultThatNeverFiredFailsItsOwnTestOrClass() {
    TestExecutionSummary summary = launch(false, FaultOfSetup.class, UnfiredFaults.class);
    assertThat(summary.getFailures())
        .map(each -> each.getTestIdentifier().getDisplayName() + " " + each.getException())
        .satisfiesExactlyInAnyOrder(
            text -> assertThat(text).contains("afterSetup()", "[DECR: ", "@BeforeEach"),
            text -> assertThat(text).contains("FaultOfSetup", "[LPOP: "),
            text -> assertThat(text).contains("withoutMode()", "no mode: [SET on a]"),
            text -> assertThat(text).contains("beforeReset()", "[INCR: ", "check the command"));
    assertThat(summary.getTestsSucceededCount()).isOne();
  }

  @Test
  void closeStopsTheNodesAndThenReportsAFaultThatNeverFired() {
    var cluster = TrimaranCluster.builder().cache().build();
    URI uri = cluster.redisUri();
    cluster.onRequest("SET").reject();
    assertThatThrownBy(cluster::close).hasMessageContaining("never fired");
    assertThatThrownBy(() -> new Jedis(uri).ping()).isInstanceOf(JedisConnectionException.class);
    cluster.close();
  }

  @Order(1)
  @EnabledIf(SAMPLE)
  static class FaultOfSetup extends Base {
    @BeforeAll
    static void injectTooEarly() {
      CLUSTER.onRequest("DECR").always().reject();
    }

    @Test
    void afterSetup() {}

    @AfterAll
    static void injectTooLate() {
      CLUSTER.onRequest("LPOP").reject();
    }
  }

  @Order(2)
  @EnabledIf(SAMPLE)
  static class UnfiredFaults extends Base {
    @BeforeAll
    static void meetAFault() {
      CLUSTER.onRequest("GET").reject();
      assertThatThrownBy(() -> redis(redis -> redis.get("a"))).hasMessageContaining("ERR");
    }

    @Test
    void withoutMode() {
      CLUSTER.onRequest("SET").key("a").always();
    }

    @Test
    void beforeReset() {
      CLUSTER.onRequest("INCR").reject();
      CLUSTER.reset();
    }

    @Test
    void removedOrInvalid() {
      CLUSTER.onRequest("SET").reject().remove();
      assertThatThrownBy(() -> CLUSTER.onRequest("SET").times(0)).hasMessageContaining("1 or more");
      CLUSTER.reset();
    }
  }

  private static <T> T redis(Function<Jedis, T> command) {
    try (var redis = new Jedis(Base.CLUSTER.redisUri(), 30_000)) {
      return command.apply(redis);
    }
  }

  abstract static class Base {
    @RegisterExtension
    static final TrimaranCluster CLUSTER = TrimaranCluster.builder().cache().build();

    @BeforeAll
    static void setUp(TestInfo info) {
      STARTED.add(CLUSTER.redisUri());
      redis(redis -> redis.rpush("setups", info.getTestClass().orElseThrow().getSimpleName()));
    }

    static void expectSetups(String... names) {
      List<String> setups = redis(redis -> redis.lrange("setups", 0, -1));
      assertThat(setups).containsExactly(names);
      redis(redis -> redis.rpush("setups", "leftover"));
    }

    void expectApplication(String name) {
      expectSetups(getClass().getSimpleName());
      List<String> values = redis(redis -> redis.mget("application", "starts:" + name));
      assertThat(values).containsExactly(name, "1");
      redis(Jedis::flushAll);
    }
  }

  @Order(1)
  @EnabledIf(SAMPLE)
  static class Plain extends Base {
    @RepeatedTest(2)
    void test() {
      expectSetups("Plain");
    }

    @Nested
    class Inner {
      @BeforeAll
      static void setUp() {
        redis(redis -> redis.rpush("setups", "Inner"));
      }

      @RepeatedTest(2)
      void test() {
        expectSetups("Plain", "Inner");
      }
    }
  }

  private static void start(String application) {
    redis(redis -> redis.set("application", application));
    redis(redis -> redis.incr("starts:" + application));
  }

  static class Shop {
    Shop() {
      start("shop");
    }
  }

  static class Mailer {
    Mailer() {
      start("mail");
    }
  }

  static class Billing {
    Billing() {
      start("billing");
    }
  }

  static class Audit {
    Audit() {
      redis(redis -> redis.rpush("setups", "audit"));
    }
  }

  @EnabledIf(SAMPLE)
  @SpringJUnitConfig(Audit.class)
  static class FirstAudit extends Base {
    @Test
    void test() {
      expectSetups(getClass().getSimpleName(), "audit");
    }
  }

  @EnabledIf(SAMPLE)
  static class SecondAudit extends FirstAudit {}

  static class Search {
    Search() {
      start("search");
    }
  }

  @Order(2)
  @EnabledIf(SAMPLE)
  @SpringJUnitConfig(Shop.class)
  static class FirstShop extends Base {
    static final Set<Shop> INSTANCES = ConcurrentHashMap.newKeySet();

    @RepeatedTest(2)
    void test(@Autowired Shop shop) {
      INSTANCES.add(shop);
      assertThat(INSTANCES).as("the context is reused").hasSize(1);
      expectApplication("shop");
    }
  }

  @Order(3)
  @EnabledIf(SAMPLE)
  @SpringJUnitConfig(Mailer.class)
  static class Mail extends Base {
    Mail(@Autowired Mailer mailer) {
      assertThat(mailer).isNotNull();
    }

    @RepeatedTest(2)
    void test() {
      expectApplication("mail");
    }
  }

  @Order(4)
  @EnabledIf(SAMPLE)
  static class SecondShop extends FirstShop {}

  @Order(5)
  @EnabledIf(SAMPLE)
  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  @SpringJUnitConfig(Search.class)
  static class PerClass extends Base {
    @RepeatedTest(2)
    void test() {
      expectApplication("search");
    }
  }

  @Order(6)
  @EnabledIf(SAMPLE)
  @SpringJUnitConfig(Billing.class)
  @DirtiesContext(classMode = DirtiesContext.ClassMode.BEFORE_EACH_TEST_METHOD)
  static class Restarted extends Base {
    @RepeatedTest(2)
    void test() {
      expectApplication("billing");
    }
  }

  @EnabledIf(SAMPLE)
  static class Skipped {
    @RegisterExtension final TrimaranCluster cluster = TrimaranCluster.builder().cache().build();

    Skipped() {
      STARTED.add(cluster.redisUri());
    }

    static boolean never() {
      return false;
    }

    @Test
    @EnabledIf("never")
    void disabled() {}

    @Test
    void aborted() {
      cluster.onRequest("SET").reject();
      abort();
    }
  }
}
