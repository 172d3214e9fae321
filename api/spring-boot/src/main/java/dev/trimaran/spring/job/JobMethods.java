package dev.trimaran.spring.job;

import static java.util.Objects.requireNonNull;

import dev.trimaran.client.failure.TrimaranException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.Ordered;
import org.springframework.core.SpringVersion;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/**
 * Diverts the {@link OncePerCluster} methods to the cluster, just before Spring's processor of
 * {@code Scheduled} would schedule them on every instance. A proxy around the method would not
 * suffice, because it does not know the planned time.
 *
 * <p>That processor stays in place, and still schedules all other methods. It has no public way to
 * skip one method, so this class uses reflection, and only for a bean that has a job.
 */
final class JobMethods implements MergedBeanDefinitionPostProcessor, Ordered {
  private final ConfigurableListableBeanFactory beans;
  private final Set<String> scheduledBeans = ConcurrentHashMap.newKeySet();

  JobMethods(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  /** Processors of this type run last, so they see the bean's final proxy. */
  @Override
  public void postProcessMergedBeanDefinition(
      RootBeanDefinition definition, Class<?> type, String name) {}

  @Override
  public int getOrder() {
    return LOWEST_PRECEDENCE - 1;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
    if (bean instanceof AopInfrastructureBean
        || JobMethodCheck.annotated(type).isEmpty()
        || JobMethodCheck.processors(beans).isEmpty()) {
      return bean;
    }
    Object processor = beans.getBean(JobMethodCheck.processors(beans).getFirst());
    skippedClasses(processor).add(type);
    ReflectionUtils.MethodFilter isScheduled = method -> !schedules(method).isEmpty();
    for (Method method : MethodIntrospector.selectMethods(type, isScheduled)) {
      schedules(method).forEach(schedule -> schedule(processor, schedule, method, bean));
    }
    scheduledBeans.add(name);
    return bean;
  }

  boolean hasScheduled(String beanName) {
    return scheduledBeans.contains(beanName);
  }

  private static Set<Scheduled> schedules(Method method) {
    return AnnotatedElementUtils.getMergedRepeatableAnnotations(
        method, Scheduled.class, Schedules.class);
  }

  private void schedule(Object processor, Scheduled scheduled, Method method, Object bean) {
    OncePerCluster once = AnnotatedElementUtils.findMergedAnnotation(method, OncePerCluster.class);
    if (once == null) {
      Method process =
          protectedMethod("processScheduled", Scheduled.class, Method.class, Object.class);
      ReflectionUtils.invokeMethod(process, processor, scheduled, method, bean);
      return;
    }
    try {
      String name = resolve(once.value());
      Assert.hasText(name, "the job's name is empty; choose a name such as cleanup");
      Method create = protectedMethod("createRunnable", Object.class, Method.class, String.class);
      var task =
          (Runnable)
              requireNonNull(ReflectionUtils.invokeMethod(create, processor, bean, method, null));
      JobTiming.of(scheduled, this::resolve)
          .ifPresent(timing -> beans.getBean(RunningJobs.class).add(name, timing, task));
    } catch (IllegalArgumentException | TrimaranException e) {
      throw new IllegalStateException(JobMethodCheck.describe(method, e.getMessage()), e);
    }
  }

  @SuppressWarnings("unchecked") // This is the field's declared type.
  private static Set<Class<?>> skippedClasses(Object processor) {
    Field field =
        accessible(ReflectionUtils.findField(processor.getClass(), "nonAnnotatedClasses"));
    return (Set<Class<?>>) requireNonNull(ReflectionUtils.getField(field, processor));
  }

  private static Method protectedMethod(String name, Class<?>... parameters) {
    return accessible(
        ReflectionUtils.findMethod(ScheduledAnnotationBeanPostProcessor.class, name, parameters));
  }

  private static <T extends AccessibleObject> T accessible(@Nullable T member) {
    if (member == null || !member.trySetAccessible()) {
      throw new IllegalStateException(
          "@OncePerCluster supports Spring Framework 7.0 and 7.1, but the application has "
              + SpringVersion.getVersion()
              + "; upgrade Trimaran");
    }
    return member;
  }

  private String resolve(String text) {
    return Objects.requireNonNullElse(
        new EmbeddedValueResolver(beans).resolveStringValue(text), "");
  }
}
