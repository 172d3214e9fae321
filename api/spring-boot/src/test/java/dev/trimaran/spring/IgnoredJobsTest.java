package dev.trimaran.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.spring.job.OncePerCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class IgnoredJobsTest {
  static class Reports {
    @OncePerCluster("report")
    @Scheduled(cron = "${report.cron:0 0 0 29 2 *}")
    void report() {}
  }

  static class Decorator implements BeanPostProcessor {
    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      return name.equals("decorated") ? new Object() : bean;
    }
  }

  @EnableScheduling
  static class Scheduling {}

  private final ApplicationContextRunner remote =
      Applications.runner().withPropertyValues("trimaran.cluster.uri=" + Applications.unusedUri());

  @Test
  void warnsOnlyAboutBeansThatAreNotScheduled(CapturedOutput output) {
    remote
        .withBean(Decorator.class)
        .withBean("ordinary", Reports.class)
        .withBean("decorated", Reports.class)
        .withBean("lazy", Reports.class, Reports::new, bean -> bean.setLazyInit(true))
        .withInitializer(
            context -> context.getBeanFactory().registerSingleton("registered", new Reports()))
        .run(context -> assertThat(context).hasNotFailed());
    assertThat(output)
        .contains("'lazy' does not run, because the bean has not been created")
        .contains("'decorated' does not run", "'registered' does not run")
        .doesNotContain("report of the bean 'ordinary'");
  }

  @Test
  void warnsAboutChildContexts(CapturedOutput output) {
    remote.run(parent -> {
      var child = new ApplicationContextRunner().withParent(parent).withBean(Reports.class);
      child.run(context -> assertThat(output).contains("add @EnableScheduling"));
      child
          .withBean(Scheduling.class)
          .run(context -> assertThat(output).contains("enable auto-configuration there"));
    });
  }

  @Test
  void rejectsASecondSchedulingProcessor() {
    remote
        .withBean(Reports.class)
        .withBean("second", ScheduledAnnotationBeanPostProcessor.class)
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasMessageContaining("several beans process @Scheduled"));
  }

  static class Factory implements FactoryBean<Reports> {
    @Override
    public Reports getObject() {
      return new Reports();
    }

    @Override
    public Class<?> getObjectType() {
      return Reports.class;
    }
  }

  record EarlyUser(Reports reports) implements BeanPostProcessor {}

  @Test
  void checksFactoryProductsAndTheDependenciesOfPostProcessors() {
    Applications.runner()
        .withBean(Factory.class)
        .withBean(EarlyUser.class)
        .run(context -> assertThat(context).getFailure().hasStackTraceContaining("has no cluster"));
  }

  @Test
  void aDisabledJobNeedsNoCluster(CapturedOutput output) {
    Applications.runner()
        .withBean(Reports.class)
        .withPropertyValues("report.cron=-")
        .run(context -> assertThat(context).hasNotFailed());
    assertThat(output).doesNotContain("@OncePerCluster");
  }
}
