package dev.trimaran.cli.cluster;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.directory.WritableDirectory;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trimaran logs}. */
@Command(
    name = "logs",
    description = "Prints the log of a node in a local cluster.",
    footer = {"", "Example:", "  trimaran logs n1 --lines 20 --follow"})
public final class LogsCommand extends ConsoleCommand {

  private static final long POLL_MILLIS = 200;

  @Mixin private final DirectoryOption directory = new DirectoryOption();

  @Option(
      names = {"-f", "--follow"},
      description = "Keep printing new log lines until you press Ctrl-C.")
  boolean follow;

  @Option(
      names = {"-n", "--lines", "--tail"},
      converter = Converters.Count.class,
      paramLabel = "N",
      defaultValue = "100",
      description =
          "Number of lines to print from the end of the log, or 0 for the whole log (default:"
              + " 100).")
  long lines = 100;

  @Parameters(paramLabel = "NODE", description = "Name of the node, such as n1.")
  String node = "";

  @Override
  public void run() throws IOException, InterruptedException {
    WritableDirectory cluster = directory.open();
    Path log = cluster.log(cluster.memberWithLog(node));
    if (!Files.exists(log)) {
      throw TrimaranException.wrongState(
          "NO_LOG", node + " has no log yet: " + log + " does not exist", "trimaran up");
    }
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
      printTail(file);
      while (follow && !console().out().checkError()) {
        Thread.sleep(POLL_MILLIS);
        if (file.length() < file.getFilePointer()) {
          file.seek(0);
        }
        printRest(file);
      }
    }
  }

  private void printTail(RandomAccessFile file) throws IOException {
    Deque<String> tail = new ArrayDeque<>();
    String line;
    while ((line = file.readLine()) != null) {
      tail.addLast(line);
      if (lines > 0 && tail.size() > lines) {
        tail.removeFirst();
      }
    }
    tail.forEach(this::print);
  }

  private void printRest(RandomAccessFile file) throws IOException {
    String line;
    while ((line = file.readLine()) != null) {
      print(line);
    }
  }

  private void print(String latin) {
    // readLine returns one char per byte, so decode the line again as UTF-8.
    String line = new String(latin.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    output().result(Map.of("node", node, "line", line), line);
  }
}
