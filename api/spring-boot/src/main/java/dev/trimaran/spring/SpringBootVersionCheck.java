package dev.trimaran.spring;

import java.util.regex.Pattern;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Rejects an unsupported Spring Boot before a missing class or method can cause a less clear error.
 */
final class SpringBootVersionCheck
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {
  private static final Pattern TOO_OLD = Pattern.compile("[1-3]\\..*");

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    check(String.valueOf(SpringBootVersion.getVersion()));
  }

  static void check(String version) {
    if (TOO_OLD.matcher(version).matches()) {
      throw new IllegalStateException(
          "trimaran-spring-boot-starter needs Spring Boot 4.1 or later, but the application has "
              + version
              + "; upgrade Spring Boot");
    }
  }
}
