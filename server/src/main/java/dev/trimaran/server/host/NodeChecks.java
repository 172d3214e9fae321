package dev.trimaran.server.host;

import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The readiness checks that concern the whole node, and that every port therefore reports. */
public final class NodeChecks {

  private NodeChecks() {}

  /**
   * Returns the checks by name. Each returns a failure reason, or an empty string on success.
   *
   * @param others the checks of the other roles in this process
   */
  public static Map<String, Supplier<String>> of(
      RaftHost host, Map<String, Supplier<String>> others) {

    Map<String, Supplier<String>> checks = new TreeMap<>(others);
    checks.put("certificates", () -> host.tls().expiryProblem(Instant.now()));
    checks.put("disk", () -> diskProblem(host));
    return checks;
  }

  private static String diskProblem(RaftHost host) {
    boolean isFull =
        Stream.of(HostedGroups.KV, HostedGroups.EVENTS, HostedGroups.SUBJECT_KEYS)
            .map(host.groups()::node)
            .anyMatch(group -> group != null && group.isDiskFull());
    return isFull
        ? "the disk is nearly full, so this node rejects writes until space is freed"
        : "";
  }
}
