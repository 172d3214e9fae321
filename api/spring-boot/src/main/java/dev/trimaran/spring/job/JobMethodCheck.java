package dev.trimaran.spring.job;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Rejects a {@link OncePerCluster} method that would run on every instance, never, or outside its
 * lock. This class also runs without the client library.
 */
final class JobMethodCheck implements BeanPostProcessor, PriorityOrdered {
  private static final ClassValue<Set<Method>> ANNOTATED =
      new ClassValue<>() {
        @Override
        protected Set<Method> computeValue(Class<?> type) {
          ReflectionUtils.MethodFilter filter =
              method -> AnnotatedElementUtils.hasAnnotation(method, OncePerCluster.class);
          try {
            return AnnotationUtils.isCandidateClass(type, OncePerCluster.class)
                ? Set.copyOf(MethodIntrospector.selectMethods(type, filter))
                : Set.of();
          } catch (IllegalStateException | LinkageError e) {
            // The methods refer to optional classes that are absent, so Spring cannot schedule
            // them.
            return Set.of();
          }
        }
      };

  private final ConfigurableListableBeanFactory beans;

  JobMethodCheck(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  /** Spring registers this check before its scheduling, so every scheduled bean is checked. */
  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE;
  }

  /** The product of a factory bean gets only this callback. */
  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
    // Without @EnableScheduling, which tests often omit, no scheduled method runs.
    if (bean instanceof AopInfrastructureBean
        || annotated(type).isEmpty()
        || processors(beans).isEmpty()) {
      return bean;
    }
    for (Method method : annotated(type)) {
      String problem = problem(name, type, method);
      if (problem != null) {
        throw new IllegalStateException(describe(method, problem));
      }
    }
    return bean;
  }

  /** Returns the names of the beans that process {@code Scheduled}. */
  static List<String> processors(ConfigurableListableBeanFactory beans) {
    return List.of(
        beans.getBeanNamesForType(ScheduledAnnotationBeanPostProcessor.class, true, false));
  }

  static String describe(Method method, @Nullable String problem) {
    return "cannot schedule the @OncePerCluster method "
        + ClassUtils.getQualifiedMethodName(method)
        + ": "
        + problem;
  }

  static Set<Method> annotated(Class<?> type) {
    return ANNOTATED.get(type);
  }

  private @Nullable String problem(String name, Class<?> type, Method method) {
    if (AnnotatedElementUtils.getMergedRepeatableAnnotations(
                method, Scheduled.class, Schedules.class)
            .size()
        != 1) {
      return "it needs exactly one @Scheduled annotation; use one method for each schedule";
    }
    if (isAsynchronous(type, method)) {
      return "it is asynchronous, so its work would continue without the lock; remove @Async and return void";
    }
    if (beans.containsBeanDefinition(name) && !beans.getMergedBeanDefinition(name).isSingleton()) {
      return "its bean is not a singleton; move the method to a singleton bean";
    }
    if (!beans.containsLocalBean(JobAutoConfiguration.JOBS) && !isDisabled(beans, method)) {
      return "the application has no cluster; set trimaran.cluster.uri to embedded or to trimaran://HOST";
    }
    return null;
  }

  /** Returns whether the method's cron expression turns it off, so that it runs nowhere. */
  static boolean isDisabled(ConfigurableListableBeanFactory beans, Method method) {
    Scheduled scheduled = AnnotatedElementUtils.findMergedAnnotation(method, Scheduled.class);
    return scheduled != null
        && Scheduled.CRON_DISABLED.equals(
            new EmbeddedValueResolver(beans).resolveStringValue(scheduled.cron()));
  }

  private static boolean isAsynchronous(Class<?> type, Method method) {
    Class<?> result = method.getReturnType();
    return AnnotatedElementUtils.hasAnnotation(method, Async.class)
        || AnnotatedElementUtils.hasAnnotation(type, Async.class)
        || Future.class.isAssignableFrom(result)
        || CompletionStage.class.isAssignableFrom(result)
        || ReactiveAdapterRegistry.getSharedInstance().getAdapter(result) != null;
  }
}
