package dev.trimaran.spring.health;

import java.util.Map;

/** A health indicator that needs no type of Spring Boot. */
@FunctionalInterface
public interface HealthCheck {
  /** Spring Boot's statuses, by their codes. */
  enum Status {
    UP,
    OUT_OF_SERVICE,
    DOWN
  }

  /** The outcome of a check. */
  record Result(Status status, Map<String, ?> details) {}

  /** Runs the check. An exception counts as {@link Status#DOWN}. */
  Result run();
}
