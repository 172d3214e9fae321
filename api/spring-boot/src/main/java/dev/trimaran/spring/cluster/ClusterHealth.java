package dev.trimaran.spring.cluster;

import dev.trimaran.client.Trimaran;
import dev.trimaran.embedded.EmbeddedMember;
import dev.trimaran.embedded.MemberState;
import dev.trimaran.spring.health.HealthCheck;
import dev.trimaran.spring.health.HealthCheck.Result;
import dev.trimaran.spring.health.HealthCheck.Status;
import java.util.List;
import java.util.Map;

/** The health checks of the client and of an embedded member. */
final class ClusterHealth {
  private ClusterHealth() {}

  record OfClient(Trimaran client) implements HealthCheck {
    @Override
    public Result run() {
      List<String> problems = client.health().problems();
      return problems.isEmpty()
          ? new Result(Status.UP, Map.of())
          : new Result(Status.DOWN, Map.of("problems", problems));
    }
  }

  record OfMember(EmbeddedMember member) implements HealthCheck {
    @Override
    public Result run() {
      return switch (member.state()) {
        case MemberState.Running() -> new Result(Status.UP, Map.of());
        case MemberState.ClientOnly() -> new Result(Status.UP, Map.of("state", "client only"));
        case MemberState.Starting() ->
            new Result(Status.OUT_OF_SERVICE, Map.of("state", "starting"));
        case MemberState.Closed() -> new Result(Status.OUT_OF_SERVICE, Map.of("state", "closed"));
        case MemberState.Failed(var cause) ->
            new Result(Status.DOWN, Map.of("error", cause.toString()));
      };
    }
  }
}
