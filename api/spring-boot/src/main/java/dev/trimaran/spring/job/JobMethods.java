package dev.trimaran.spring.job;

import dev.trimaran.client.failure.TrimaranException;
import java.lang.reflect.Method;
import java.util.Objects;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.util.Assert;

/**
 * Replaces Spring's processor of {@code @Scheduled}, and diverts the {@link OncePerCluster} methods
 * to the cluster. A proxy around the method would not suffice, because it does not know the planned
 * time.
 */
final class JobMethods extends ScheduledAnnotationBeanPostProcessor {
  private final ConfigurableBeanFactory beans;

  JobMethods(ConfigurableBeanFactory beans) {
    this.beans = beans;
  }

  @Override
  protected void processScheduled(Scheduled scheduled, Method method, Object bean) {
    OncePerCluster once = AnnotatedElementUtils.findMergedAnnotation(method, OncePerCluster.class);
    if (once == null) {
      super.processScheduled(scheduled, method, bean);
      return;
    }
    try {
      String name = resolve(once.value());
      Assert.hasText(name, "the job's name is empty; choose a name such as cleanup");
      Runnable task = createRunnable(bean, method, null);
      JobTiming.of(scheduled, this::resolve)
          .ifPresent(timing -> beans.getBean(RunningJobs.class).add(name, timing, task));
    } catch (IllegalArgumentException | TrimaranException e) {
      throw new IllegalStateException(JobMethodCheck.describe(method, e.getMessage()), e);
    }
  }

  private String resolve(String text) {
    return Objects.requireNonNullElse(
        new EmbeddedValueResolver(beans).resolveStringValue(text), "");
  }
}
