package dev.trimaran.testcluster.spring;

import dev.trimaran.testcluster.spi.ApplicationHost;
import dev.trimaran.testcluster.spi.ApplicationHost.Application;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Parameter;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Order;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.springframework.beans.factory.annotation.ParameterResolutionDelegate;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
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
      List<ApplicationHost> hosts = hosts(test);
      for (ApplicationHost host : hosts) {
        host.beforeInjection(
            test.getTestClass(),
            parameter -> {
              if (needsContext(parameter)) {
                load(test);
              }
            });
      }
      // A new context is not loaded yet, because it may depend on the @BeforeAll methods.
      if (!hosts.isEmpty() && test.hasApplicationContext()) {
        load(test);
      }
    }

    @Override
    public void beforeTestMethod(TestContext test) {
      load(test);
    }
  }

  private record Context(ApplicationContext context, TestContext test) implements Application {
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Context that && context.equals(that.context);
    }

    @Override
    public int hashCode() {
      return context.hashCode();
    }

    @Override
    public void stop() {
      test.markApplicationContextDirty(HierarchyMode.CURRENT_LEVEL);
    }

    @Override
    public boolean isRunning() {
      return !(context instanceof ConfigurableApplicationContext closable) || closable.isActive();
    }
  }

  /**
   * Returns the clusters in the order in which JUnit locks them, because another could deadlock.
   */
  private static List<ApplicationHost> hosts(TestContext test) {
    Class<?> type = test.getTestClass();
    if (ClusterPropertiesFactory.clusters(type, StartupListener::isRegistered).isEmpty()) {
      return List.of(); // JUnit may be missing.
    }
    return registeredFields(type)
        .flatMap(field -> ClusterPropertiesFactory.clusters(type, field::equals).stream())
        .distinct()
        .filter(ApplicationHost.class::isInstance)
        .map(ApplicationHost.class::cast)
        .toList();
  }

  private static Stream<Field> registeredFields(@Nullable Class<?> type) {
    if (type == null) {
      return Stream.empty();
    }
    List<Field> own =
        ReflectionSupport.findFields(
            type, StartupListener::isRegistered, HierarchyTraversalMode.TOP_DOWN);
    return Stream.concat(
        registeredFields(type.getEnclosingClass()),
        own.stream().sorted(Comparator.comparingInt(StartupListener::order)));
  }

  private static int order(Field field) {
    Order order = field.getAnnotation(Order.class);
    return order == null ? Order.DEFAULT : order.value();
  }

  private static boolean needsContext(Parameter parameter) {
    Executable executable = parameter.getDeclaringExecutable();
    return executable instanceof Constructor
        || ApplicationContext.class.isAssignableFrom(parameter.getType())
        || ParameterResolutionDelegate.isAutowirable(
            parameter, List.of(executable.getParameters()).indexOf(parameter));
  }

  static void load(TestContext test) {
    List<ApplicationHost> hosts = hosts(test);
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
    return new Context(test.getApplicationContext(), test);
  }

  private static boolean isRegistered(Field field) {
    return AnnotatedElementUtils.isAnnotated(field, REGISTERED);
  }
}
