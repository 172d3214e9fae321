package dev.trimaran.spring.lifecycle;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Finds the beans of optional libraries without creating any bean. */
public final class BeanNames {
  private BeanNames() {}

  /** Returns the names of the beans of a type, which need not be on the class path. */
  public static Stream<String> ofType(ConfigurableListableBeanFactory beans, String type) {
    ClassLoader loader = beans.getBeanClassLoader();
    return ClassUtils.isPresent(type, loader)
        ? Stream.of(
            beans.getBeanNamesForType(ClassUtils.resolveClassName(type, loader), true, false))
        : Stream.empty();
  }

  /** Returns the names of the bean definitions that start JPA. */
  public static List<String> ofJpa(ConfigurableListableBeanFactory beans) {
    return Stream.of(
            "jakarta.persistence.EntityManagerFactory",
            "org.springframework.orm.jpa.AbstractEntityManagerFactoryBean")
        .flatMap(factory -> ofType(beans, factory))
        .map(BeanFactoryUtils::transformedBeanName)
        .distinct()
        .toList();
  }
}
