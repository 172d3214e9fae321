package dev.trimaran.spring.health;

import org.springframework.boot.actuate.health.AbstractHealthIndicator;
import org.springframework.boot.actuate.health.Health;

/** A check as a health indicator of Spring Boot 3.5. */
public final class Boot3Indicator extends AbstractHealthIndicator {
  private final HealthCheck check;

  public Boot3Indicator(HealthCheck check) {
    this.check = check;
  }

  @Override
  protected void doHealthCheck(Health.Builder health) {
    HealthCheck.Result result = check.run();
    health.status(result.status().name()).withDetails(result.details());
  }
}
