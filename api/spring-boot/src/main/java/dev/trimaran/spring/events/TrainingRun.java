package dev.trimaran.spring.events;

import org.springframework.core.SpringProperties;

/**
 * A run that records Java's AOT cache or CDS archive while an image is built, usually without a
 * database. Spring exits once the beans exist, before it starts any worker.
 */
final class TrainingRun {
  private TrainingRun() {}

  static boolean isActive() {
    return "onRefresh".equalsIgnoreCase(SpringProperties.getProperty("spring.context.exit"));
  }
}
