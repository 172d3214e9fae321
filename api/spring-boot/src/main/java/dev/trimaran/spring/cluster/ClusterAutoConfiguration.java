package dev.trimaran.spring.cluster;

import dev.trimaran.client.Trimaran;
import dev.trimaran.embedded.EmbeddedMember;
import dev.trimaran.spring.selection.ClusterCondition;
import dev.trimaran.spring.selection.ClusterSelection;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * Creates the client if a property or a bean selects a cluster. Only the nested classes need
 * optional libraries.
 */
@AutoConfiguration
class ClusterAutoConfiguration {

  /**
   * Runs before any bean is created, so that the error names the mistake instead of a missing bean.
   */
  @Bean
  static BeanFactoryPostProcessor trimaranClusterCheck(Environment environment) {
    return factory -> {
      var selection = new ClusterSelection(environment, factory);
      boolean hasClient = selection.hasClient();
      boolean isEmbedded = selection.isEmbedded();
      var strict =
          new NoUnboundElementsBindHandler(BindHandler.DEFAULT, new UnboundElementsSourceFilter());
      Binder.get(environment)
          .bind("trimaran.cluster", Bindable.of(ClusterProperties.class), strict)
          .ifBound(properties -> {
            Assert.state(
                hasClient,
                "trimaran.cluster properties are set, but they select no cluster:"
                    + " set trimaran.cluster.uri to embedded or to trimaran://HOST");
            properties.effectiveIn(selection).check(isEmbedded);
          });
      ClassLoader loader = factory.getBeanClassLoader();
      if (isEmbedded) {
        require("dev.trimaran.embedded.EmbeddedMember", "trimaran-embedded", loader);
      } else if (hasClient || selection.distributesCache()) {
        require("dev.trimaran.client.Trimaran", "trimaran-client", loader);
      }
    };
  }

  private static void require(String type, String artifact, @Nullable ClassLoader loader) {
    Assert.state(
        ClassUtils.isPresent(type, loader),
        "the trimaran properties select a cluster, but its library is not on the class path:"
            + " add the dependency dev.trimaran:"
            + artifact);
  }

  static final class Remote extends ClusterCondition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return selection(context).hasClient() && !selection(context).isEmbedded();
    }
  }

  static final class Embedded extends ClusterCondition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return selection(context).isEmbedded();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(Trimaran.class)
  @Conditional(Remote.class)
  @EnableConfigurationProperties(ClusterProperties.class)
  static class WithClient {
    /** The client is never lazy, because Spring cannot create a bean for a lookup at shutdown. */
    @Bean
    @Lazy(false)
    @ConditionalOnMissingBean
    Trimaran trimaran(
        ClusterProperties properties,
        Environment environment,
        ConfigurableListableBeanFactory beans) {
      return Clients.connect(properties, new ClusterSelection(environment, beans));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(EmbeddedMember.class)
  @Conditional(Embedded.class)
  @EnableConfigurationProperties(ClusterProperties.class)
  static class WithMember {
    /** The member is never lazy, because the other members need it for their quorum. */
    @Bean
    @Lazy(false)
    @ConditionalOnMissingBean
    EmbeddedMember trimaranMember(ClusterProperties properties, BeanFactory beans) {
      return Clients.Embedded.start(properties, beans);
    }

    /** The member closes its client. */
    @Bean(destroyMethod = "")
    @Lazy(false)
    @ConditionalOnMissingBean
    Trimaran trimaran(EmbeddedMember member) {
      return member.client();
    }
  }
}
