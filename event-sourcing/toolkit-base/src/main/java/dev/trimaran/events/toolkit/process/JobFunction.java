package dev.trimaran.events.toolkit.process;

/** The code that a scheduled job runs. */
@FunctionalInterface
public interface JobFunction {

  /**
   * Does the work of one period. If this method throws, it is called again with the same period.
   */
  void run(JobCall call) throws Exception;
}
