package dev.trimaran.server.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Injects a fault by running {@code trimaran fault}, so that the dashboard and the CLI behave
 * identically.
 */
record FaultRoute(Path cluster) implements Route {

  private static final Set<String> FAULTS =
      Set.of("kill", "pause", "resume", "restart", "cut", "oneway", "slow", "lossy", "heal");
  private static final Pattern NODE = Pattern.compile("(n\\d{1,2})?");

  @Override
  public Object handle(Request request)
      throws IOException, InterruptedException, RejectedRequestException {
    String fault = request.text("fault");
    String node = request.text("node");
    if (!FAULTS.contains(fault) || !NODE.matcher(node).matches()) {
      throw new RejectedRequestException(
          400, "expected a fault that 'trimaran fault' supports, and a node name such as n1");
    }
    List<String> commandLine = new ArrayList<>();
    commandLine.addAll(
        List.of(System.getProperty("trimaran.launcher", "trimaran"), "fault", fault));
    commandLine.addAll(node.isEmpty() ? List.of() : List.of(node));
    commandLine.addAll(List.of("--dir", cluster.toString()));
    Process command = new ProcessBuilder(commandLine).redirectErrorStream(true).start();
    String output;
    try (InputStream out = command.getInputStream()) {
      output = new String(out.readAllBytes(), UTF_8).strip();
    }
    if (command.waitFor() != 0) {
      throw new RejectedRequestException(409, output);
    }
    return Map.of("said", output);
  }
}
