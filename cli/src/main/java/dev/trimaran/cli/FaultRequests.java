package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cli.output.Console;
import dev.trimaran.operations.local.fault.FaultWarmUp;
import dev.trimaran.operations.text.Json;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The internal command {@code fault-worker DIRECTORY}, which a node starts for its dashboard. It
 * runs {@code trimaran fault} for each line of input. The server's {@code FaultWorker} describes
 * the protocol.
 */
record FaultRequests(String directory) {

  static final String COMMAND = "fault-worker";

  /** Replies to requests until the input ends. */
  void serve(Console console) {
    Thread.ofPlatform().daemon().start(new FaultWarmUp(Path.of(directory)));
    execute("resume n0"); // No node has this name, so the command only loads its classes.
    new BufferedReader(new InputStreamReader(console.in(), UTF_8))
        .lines()
        .forEach(line -> {
          console.out().println("reply " + execute(line));
          console.out().flush();
        });
  }

  private String execute(String arguments) {
    List<String> words = new ArrayList<>(List.of("fault", "--dir", directory));
    words.addAll(List.of(arguments.split(" ")));
    var output = new ByteArrayOutputStream();
    var out = new PrintStream(output, true, UTF_8);
    var console = new Console(InputStream.nullInputStream(), out, out, false);
    int exit = new Cli(console).run(words.toArray(String[]::new));
    return Json.write(Map.of("exit", exit, "output", output.toString(UTF_8).strip()));
  }
}
