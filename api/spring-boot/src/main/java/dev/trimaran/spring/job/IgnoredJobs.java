package dev.trimaran.spring.job;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Warns about each {@link OncePerCluster} method that has not become a job when its context has
 * started. Startup continues, because tests often omit scheduling or replace the bean. It fails
 * only if two processors would run the method.
 *
 * <p>This listener is also in {@code spring.factories}, for applications without the
 * auto-configuration. Spring calls only one of the two instances, because they are equal.
 */
record IgnoredJobs() implements ApplicationListener<ContextRefreshedEvent> {
  private static final Logger LOG = LoggerFactory.getLogger(IgnoredJobs.class);

  @Override
  public void onApplicationEvent(ContextRefreshedEvent event) {
    if (!(event.getApplicationContext() instanceof ConfigurableApplicationContext context)) {
      return;
    }
    ConfigurableListableBeanFactory beans = context.getBeanFactory();
    for (String reference : beans.getBeanNamesForType(Object.class, true, false)) {
      String name = BeanFactoryUtils.transformedBeanName(reference);
      for (String method : methods(beans, name)) {
        String problem = problem(beans, name);
        if (problem != null) {
          LOG.warn("The @OncePerCluster method {} of the bean '{}' {}", method, name, problem);
        }
      }
    }
  }

  /** A proxy, a decorator or a factory bean can hide the annotated class from any one source. */
  private static List<String> methods(ConfigurableListableBeanFactory beans, String name) {
    try {
      Object bean = beans.getSingleton(name);
      return Stream.<@Nullable Class<?>>of(
              bean == null ? null : AopProxyUtils.ultimateTargetClass(bean),
              beans.getType(name, false),
              beans.containsBeanDefinition(name)
                  ? beans.getMergedBeanDefinition(name).getResolvableType().resolve()
                  : null)
          .filter(Objects::nonNull)
          .flatMap(type -> JobMethodCheck.annotated(type).stream())
          .filter(method -> !JobMethodCheck.isDisabled(beans, method))
          .map(Method::getName)
          .distinct()
          .toList();
    } catch (RuntimeException | LinkageError e) {
      // A library's bean may refer to optional classes that are absent.
      LOG.debug("Cannot search the bean '{}' for jobs", name, e);
      return List.of();
    }
  }

  private static @Nullable String problem(ConfigurableListableBeanFactory beans, String name) {
    List<String> processors = JobMethodCheck.processors(beans);
    if (processors.isEmpty()) {
      return "does not run, because scheduling is disabled in its application context;"
          + " add @EnableScheduling";
    }
    if (processors.size() > 1) {
      throw new IllegalStateException(
          "the @OncePerCluster methods of the bean '"
              + name
              + "' would also run on every instance without a lock, because"
              + " several beans process @Scheduled; keep only one of "
              + processors);
    }
    if (!(beans.getSingleton(JobAutoConfiguration.METHODS) instanceof JobMethods jobs)) {
      return "can run on every instance without a lock, because Trimaran's jobs are not configured"
          + " in its application context; enable auto-configuration there, and set trimaran.cluster.uri";
    }
    if (jobs.hasScheduled(name)) {
      return null;
    }
    if (!beans.containsSingleton(name)) {
      return "does not run, because the bean has not been created;"
          + " make the bean a singleton with @Lazy(false)";
    }
    return "does not run, because Spring's scheduling has not processed the bean; move the method to an"
        + " ordinary @Component that no post-processor depends on or replaces";
  }
}
