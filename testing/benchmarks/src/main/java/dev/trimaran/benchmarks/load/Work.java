package dev.trimaran.benchmarks.load;

import java.io.IOException;

/** Runs on the caller's thread while a load continues. The load stops when the work returns. */
@FunctionalInterface
public interface Work {
  void run() throws IOException, InterruptedException;
}
