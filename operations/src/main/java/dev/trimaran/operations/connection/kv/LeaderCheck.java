package dev.trimaran.operations.connection.kv;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.raft.client.KvClientConfig;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Checks whether a request timed out because the cluster has no leader. */
final class LeaderCheck {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private LeaderCheck() {}

  /** Returns an explanation if some nodes respond but none of them knows a leader. */
  static Optional<String> reason(List<String> endpoints, Credentials credentials) {
    KvClientConfig config = KvClientConfig.of(endpoints).withTimeout(TIMEOUT);
    return reason(EndpointStatus.ofEach(config, credentials).values());
  }

  static Optional<String> reason(Collection<EndpointStatus> statuses) {
    List<EndpointStatus.Answer> responses =
        statuses.stream()
            .filter(EndpointStatus.Answer.class::isInstance)
            .map(EndpointStatus.Answer.class::cast)
            .toList();
    if (responses.isEmpty() || responses.stream().anyMatch(answer -> answer.leader() != 0)) {
      return Optional.empty();
    }
    return Optional.of(
        String.format(
            Locale.ROOT,
            "%d of %d nodes can be reached, and none of them knows a leader",
            responses.size(),
            statuses.size()));
  }
}
