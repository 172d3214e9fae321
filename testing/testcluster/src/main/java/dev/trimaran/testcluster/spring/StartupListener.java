package dev.trimaran.testcluster.spring;

import dev.trimaran.testcluster.spi.ApplicationHost;
import dev.trimaran.testcluster.spi.ApplicationHost.Application;
import java.lang.reflect.Field;
import java.util.List;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.support.AbstractTestExecutionListener;

/**
 * Loads a test's context through the test's clusters, which thereby record its startup data. A
 * context customizer cannot do this: it runs under the lock of Spring's context cache, where
 * waiting for a parallel test would deadlock.
 */
abstract class StartupListener extends AbstractTestExecutionListener {

  private static final String REGISTERED = "org.junit.jupiter.api.extension.RegisterExtension";

  /** Precedes all listeners that need the context. */
  static final class First extends StartupListener {
    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public void prepareTestInstance(TestContext test) {
      load(test);
    }

    @Override
    public void beforeTestMethod(TestContext test) {
      load(test);
    }
  }

  /** Follows the listener that closes a context before a class or method, whose order is 1500. */
  static final class AfterDirtiesContext extends StartupListener {
    @Override
    public int getOrder() {
      return 1501;
    }

    @Override
    public void beforeTestClass(TestContext test) {
      if (test.hasApplicationContext()) { // A new context may depend on the @BeforeAll methods.
        load(test);
      }
    }

    @Override
    public void beforeTestMethod(TestContext test) {
      load(test);
    }
  }

  private record Context(ApplicationContext context) implements Application {
    @Override
    public boolean isRunning() {
      return !(context instanceof ConfigurableApplicationContext closable) || closable.isActive();
    }
  }

  static void load(TestContext test) {
    var hosts =
        ClusterPropertiesFactory.clusters(test.getTestClass(), StartupListener::isRegistered)
            .stream()
            .filter(ApplicationHost.class::isInstance)
            .map(ApplicationHost.class::cast)
            .toList();
    if (!hosts.isEmpty()) {
      load(test, hosts);
    }
  }

  private static Application load(TestContext test, List<ApplicationHost> hosts) {
    if (!hosts.isEmpty()) {
      hosts
          .getFirst()
          .useApplication(
              test.getTestClass(),
              test::hasApplicationContext,
              () -> load(test, hosts.subList(1, hosts.size())));
    }
    return new Context(test.getApplicationContext());
  }

  private static boolean isRegistered(Field field) {
    return AnnotatedElementUtils.isAnnotated(field, REGISTERED);
  }
}
