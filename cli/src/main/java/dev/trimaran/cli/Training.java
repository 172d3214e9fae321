package dev.trimaran.cli;

import dev.trimaran.base.file.TextInput;
import java.io.IOException;

/**
 * Creates the workload for the class data sharing archive. It runs the command lines on standard
 * input, one per line, in a single process. The {@code trimaran} launcher script runs this class
 * once after each build and archives the loaded classes, so that later processes start faster.
 */
final class Training {

  private Training() {}

  public static void main(String[] args) throws IOException {
    TextInput commands = new TextInput(System.in, "standard input");
    String command;
    while ((command = commands.readLine()) != null) {
      Main.run(command.split(" "));
    }
    Runtime.getRuntime().halt(0);
  }
}
