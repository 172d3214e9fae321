package dev.trimaran.spring.cache;

import dev.trimaran.spring.lifecycle.BeanNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.CacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.core.type.AnnotationMetadata;

/**
 * The cache provider that Spring Boot has selected. The starter replaces only the provider's bean
 * {@code cacheManager}. If the starter defined that bean first, Spring Boot would omit its other
 * beans too, such as the JCache manager that Hibernate uses.
 *
 * @param configuration the bean name of Spring Boot's configuration for the provider
 * @param type the provider's value of {@code spring.cache.type}
 */
record ReplacedProvider(String configuration, String type) {
  static final String BOOT_PACKAGE = "org.springframework.boot.cache.autoconfigure.";
  static final String BOOT_CACHES = BOOT_PACKAGE + "CacheAutoConfiguration";
  static final String BOOT_METRICS = BOOT_PACKAGE + "metrics.CacheMetricsAutoConfiguration";

  /**
   * With the default order, the starter would move Spring Boot's configurations ahead of others.
   */
  static final int ORDER = 1;

  private static final String MANAGER = "cacheManager";
  private static final Pattern CONFIGURATION =
      Pattern.compile(BOOT_PACKAGE + "(\\w+)CacheConfiguration");

  static Optional<ReplacedProvider> find(ConfigurableListableBeanFactory beans) {
    return Stream.of(beans.getBeanDefinitionNames())
        .map(CONFIGURATION::matcher)
        .filter(Matcher::matches)
        .map(name -> new ReplacedProvider(name.group(), name.group(1).toLowerCase(Locale.ROOT)))
        .findFirst();
  }

  /**
   * Spring Boot makes JPA depend on the cache manager, so that the provider's caches exist when
   * Hibernate starts. JPA must not wait for Trimaran's manager, whose codecs may themselves use
   * JPA.
   */
  private void redirectDependencies(ConfigurableListableBeanFactory beans) {
    List<String> kept =
        Stream.of(beans.getBeanDefinitionNames())
            .filter(
                name -> configuration.equals(beans.getBeanDefinition(name).getFactoryBeanName()))
            .toList();
    List<String> jpa = BeanNames.ofJpa(beans);
    for (String name : beans.getBeanDefinitionNames()) {
      BeanDefinition bean = beans.getBeanDefinition(name);
      String[] declared = bean.getDependsOn();
      if (declared != null && List.of(declared).contains(MANAGER)) {
        List<String> dependencies = new ArrayList<>(List.of(declared));
        dependencies.addAll(kept);
        if (jpa.contains(name)) {
          dependencies.removeIf(MANAGER::equals);
        }
        bean.setDependsOn(dependencies.toArray(String[]::new));
      }
    }
  }

  private static boolean hasBootManager(BeanDefinitionRegistry beans) {
    return beans.containsBeanDefinition(MANAGER)
        && CONFIGURATION
            .matcher(String.valueOf(beans.getBeanDefinition(MANAGER).getFactoryBeanName()))
            .matches();
  }

  /** Matches unless the application or another library defines the cache manager. */
  static final class OnlyBootCaches extends AnyNestedCondition {
    OnlyBootCaches() {
      super(ConfigurationPhase.REGISTER_BEAN);
    }

    @ConditionalOnMissingBean(value = CacheManager.class, name = "cacheResolver")
    static final class Missing {}

    @Conditional(OfBoot.class)
    static final class OfBoot implements Condition {
      @Override
      public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return hasBootManager(context.getRegistry());
      }
    }
  }

  /** Spring applies this configuration before it defines the beans of the importing class. */
  @Configuration(proxyBeanMethods = false)
  @Import(Removal.class)
  static class Replacement {
    /**
     * Checks before any bean is created, because a bean that needs the provider's manager fails.
     */
    @Bean
    static BeanFactoryPostProcessor trimaranReplacedCacheProvider(Environment environment) {
      return beans -> {
        Optional<ReplacedProvider> provider = find(beans);
        ConfiguredProvider.check(
            provider.map(ReplacedProvider::type), Binder.get(environment), beans);
        provider.ifPresent(replaced -> replaced.redirectDependencies(beans));
      };
    }
  }

  static final class Removal implements ImportBeanDefinitionRegistrar {
    @Override
    public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry beans) {
      if (hasBootManager(beans)) {
        beans.removeBeanDefinition(MANAGER);
      }
    }
  }
}
