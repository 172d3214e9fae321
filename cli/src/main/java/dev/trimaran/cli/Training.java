package dev.trimaran.cli;

import dev.trimaran.base.file.TextInput;
import java.io.IOException;

/**
 * Runs sample commands to determine which classes belong in the JVM's class data sharing archive.
 * It reads command lines from standard input, one per line, and runs them all in a single process.
 * The {@code trimaran} launcher script runs this class during the AOT training and archives the
 * loaded classes, so that later processes start faster.
 */
final class Training {

  private Training() {}

  public static void main(String[] args) throws IOException {
    for (String command : TextInput.lines(System.in, "standard input")) {
      Main.run(command.split(" "));
    }
    Runtime.getRuntime().halt(0);
  }
}
