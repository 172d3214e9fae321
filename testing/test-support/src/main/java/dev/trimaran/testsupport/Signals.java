package dev.trimaran.testsupport;

import java.io.IOException;

/** Sends the signals for which {@link Process} has no method. */
public final class Signals {

  private Signals() {}

  /** Sends a signal, such as {@code STOP}, to a process that the test has started. */
  public static void send(String signal, Process process) throws IOException, InterruptedException {
    String command = "kill -" + signal + " " + process.pid();
    if (new ProcessBuilder("sh", "-c", command).start().waitFor() != 0) {
      throw new IOException(command + " failed");
    }
  }
}
