package dev.trimaran.events.toolkit.worker.core;

import java.util.ArrayList;
import java.util.List;

/** The time and the effects of the current input, which all parts of the core share. */
final class Step {
  final Settings settings;
  final List<WorkerEffect> effects = new ArrayList<>();
  long nowMs;
  long wallUs;
  long lastTask;

  /** Counts the advances in the log and the deadlines that have been delivered. */
  long advances;

  /** Counts the pages that have been read. */
  long pages;

  /**
   * The concurrency in effect, which is 1 until the first tick. A shell without threads would run
   * the calls one after another, so that the last could start after the lease has expired.
   */
  int concurrency = 1;

  Step(Settings settings) {
    this.settings = settings;
  }
}
