package dev.trimaran.spring.cache;

import dev.trimaran.client.Trimaran;
import dev.trimaran.spring.selection.ClusterCondition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Stores Spring's caches in the cluster, instead of in the embedded cache of this process. */
@AutoConfiguration(
    before = CacheManagerAutoConfiguration.class,
    beforeName = ReplacedProvider.BOOT_METRICS,
    afterName = ReplacedProvider.BOOT_CACHES)
@AutoConfigureOrder(ReplacedProvider.ORDER)
@ConditionalOnClass(Trimaran.class)
@ConditionalOnBean(CacheAspectSupport.class)
@Conditional({ClusterCacheAutoConfiguration.Selected.class, ReplacedProvider.OnlyBootCaches.class})
@Import(ReplacedProvider.Replacement.class)
@EnableConfigurationProperties(CacheProperties.class)
class ClusterCacheAutoConfiguration {

  static final class Selected extends ClusterCondition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return selection(context).distributesCache()
          && !context.getEnvironment().containsProperty("spring.cache.type");
    }
  }

  @Bean
  ClusterCaches cacheManager(
      Trimaran trimaran,
      CacheProperties properties,
      ConfigurableListableBeanFactory beans,
      Environment environment) {

    if (properties.maxSize() != null) {
      throw CacheProperties.invalid(
          "max-size",
          properties.maxSize(),
          "the cluster's nodes limit the size of the distributed cache: remove this property,"
              + " or set trimaran.cache.distributed=false to keep the local cache");
    }
    var manager =
        new ClusterCaches(trimaran, CachePolicy.of(properties, beans, environment), beans);
    Binder.get(environment)
        .bind("spring.cache.cache-names", Bindable.listOf(String.class))
        .ifBound(names -> names.forEach(manager::getCache));
    return manager;
  }
}
