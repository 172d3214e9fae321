package dev.trimaran.spring.health;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/**
 * Matches if the application has the actuator of Spring Boot 3.5, and a health indicator is
 * enabled.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@Conditional(OnBoot3Health.Enabled.class)
public @interface OnBoot3Health {
  /** The indicator's name in the {@code management.health} properties. */
  String value();

  /** Evaluates the annotation. */
  final class Enabled implements org.springframework.context.annotation.Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      String name = metadata.getAnnotations().get(OnBoot3Health.class).getString("value");
      Environment environment = context.getEnvironment();
      boolean byDefault =
          environment.getProperty("management.health.defaults.enabled", Boolean.class, true);
      return SpringBootVersion.getVersion().startsWith("3.")
          && ClassUtils.isPresent(
              "org.springframework.boot.actuate.health.HealthIndicator", context.getClassLoader())
          && environment.getProperty(
              "management.health." + name + ".enabled", Boolean.class, byDefault);
    }
  }
}
