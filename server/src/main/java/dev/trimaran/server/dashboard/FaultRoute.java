package dev.trimaran.server.dashboard;

import dev.trimaran.base.port.LinkFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Injects a fault by running {@code trimaran fault}, so that the dashboard and the CLI behave
 * identically.
 */
record FaultRoute(FaultWorker worker) implements Route {

  private static final Set<String> FAULTS =
      Set.of("kill", "pause", "resume", "restart", "cut", "oneway", "slow", "lossy", "heal");
  private static final Pattern NODE = Pattern.compile("(n\\d{1,2})?");
  private static final Pattern SECONDS = Pattern.compile("\\d{0,4}");

  @Override
  public Object handle(Request request) throws InterruptedException, RejectedRequestException {
    List<String> arguments =
        arguments(
            request.text("fault"),
            request.text("node"),
            request.text("to"),
            request.text("seconds"));
    return Map.of("said", worker.run(arguments));
  }

  /** Returns the command's arguments. All values except {@code fault} may be empty. */
  static List<String> arguments(String fault, String node, String peer, String seconds)
      throws RejectedRequestException {
    if (!FAULTS.contains(fault) || !NODE.matcher(node).matches() || !NODE.matcher(peer).matches()) {
      throw new RejectedRequestException(
          400, "expected a fault that 'trimaran fault' supports, and a node name such as n1");
    }
    if (!SECONDS.matcher(seconds).matches()) {
      throw new RejectedRequestException(
          400,
          "seconds is '" + seconds + "'; expected an integer from 1 to " + LinkFault.MAX_SECONDS);
    }
    List<String> arguments = new ArrayList<>(List.of(fault));
    arguments.addAll(node.isEmpty() ? List.of() : List.of(node));
    arguments.addAll(peer.isEmpty() ? List.of() : List.of("--to", peer));
    arguments.addAll(seconds.isEmpty() ? List.of() : List.of("--for", seconds));
    return arguments;
  }
}
