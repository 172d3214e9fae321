package dev.trimaran.spring.cache;

import dev.trimaran.cache.node.Cache;
import dev.trimaran.cache.node.Codec;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.NoneNestedConditions;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.ResolvableType;
import org.springframework.util.unit.DataSize;

/**
 * Provides the cache manager for applications with {@code @EnableCaching}, replacing Spring Boot's
 * default. Set {@code spring.cache.type} to use a different cache manager.
 */
@AutoConfiguration(
    beforeName = ReplacedProvider.BOOT_METRICS,
    afterName = ReplacedProvider.BOOT_CACHES)
@AutoConfigureOrder(ReplacedProvider.ORDER)
@ConditionalOnClass({Cache.class, CacheManager.class})
@ConditionalOnBean(CacheAspectSupport.class)
@Conditional({
  CacheManagerAutoConfiguration.NoOtherType.class,
  ReplacedProvider.OnlyBootCaches.class
})
@Import(ReplacedProvider.Replacement.class)
@EnableConfigurationProperties(CacheProperties.class)
class CacheManagerAutoConfiguration {

  static final class NoOtherType extends NoneNestedConditions {

    NoOtherType() {
      super(ConfigurationPhase.PARSE_CONFIGURATION);
    }

    @ConditionalOnProperty("spring.cache.type")
    static final class Chosen {}
  }

  @Bean
  TrimaranCaches cacheManager(
      CacheProperties properties, ConfigurableListableBeanFactory beans, ApplicationContext context)
      throws IOException {
    CachePolicy policy = CachePolicy.of(properties, beans, context.getEnvironment());
    properties
        .caches()
        .forEach((name, settings) -> {
          if (settings.type() != null || settings.nearCache() != null || settings.quorumReads()) {
            throw CacheProperties.invalid(
                "caches." + name,
                settings,
                "type, near-cache and quorum-reads need the distributed cache: set trimaran.cluster.uri");
          }
        });
    var values = CodecBeans.find(beans, Codec.class, ResolvableType.forClass(Object.class));
    var manager =
        new TrimaranCaches(
            values != null
                ? values
                : new LocalValues(new ValueCodec(context.getClassLoader()), policy.types().graphs),
            maxBytes(properties.maxSize()),
            policy);
    try {
      properties.caches().keySet().forEach(manager::getCache);
      Binder.get(context.getEnvironment())
          .bind("spring.cache.cache-names", Bindable.listOf(String.class))
          .ifBound(names -> names.forEach(manager::getCache));
      return manager;
    } catch (RuntimeException e) {
      manager.close(); // Spring will not close the manager, because it never becomes a bean
      throw e;
    }
  }

  private static long maxBytes(@Nullable DataSize configured) {
    if (configured == null) {
      return Runtime.getRuntime().maxMemory() / 4;
    }
    if (configured.toBytes() <= 0) {
      throw CacheProperties.invalid(
          "max-size", configured, "the size must be positive, for example 64MB");
    }
    return configured.toBytes();
  }
}
