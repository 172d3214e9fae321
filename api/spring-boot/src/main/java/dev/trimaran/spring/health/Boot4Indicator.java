package dev.trimaran.spring.health;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/** A check as a health indicator of Spring Boot 4. */
public final class Boot4Indicator extends AbstractHealthIndicator {
  private final HealthCheck check;

  public Boot4Indicator(HealthCheck check) {
    this.check = check;
  }

  @Override
  protected void doHealthCheck(Health.Builder health) {
    HealthCheck.Result result = check.run();
    health.status(result.status().name()).withDetails(result.details());
  }
}
