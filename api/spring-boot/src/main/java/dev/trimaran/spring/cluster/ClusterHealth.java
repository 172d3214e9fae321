package dev.trimaran.spring.cluster;

import dev.trimaran.client.Trimaran;
import dev.trimaran.embedded.EmbeddedMember;
import dev.trimaran.embedded.MemberState;
import java.util.List;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/** The health indicators of the client and of an embedded member. */
final class ClusterHealth {
  private ClusterHealth() {}

  static final class OfClient extends AbstractHealthIndicator {
    private final Trimaran client;

    OfClient(Trimaran client) {
      this.client = client;
    }

    @Override
    protected void doHealthCheck(Health.Builder health) {
      List<String> problems = client.health().problems();
      if (problems.isEmpty()) {
        health.up();
      } else {
        health.down().withDetail("problems", problems);
      }
    }
  }

  static final class OfMember extends AbstractHealthIndicator {
    private final EmbeddedMember member;

    OfMember(EmbeddedMember member) {
      this.member = member;
    }

    @Override
    protected void doHealthCheck(Health.Builder health) {
      switch (member.state()) {
        case MemberState.Running() -> health.up();
        case MemberState.ClientOnly() -> health.up().withDetail("state", "client only");
        case MemberState.Starting() -> health.outOfService().withDetail("state", "starting");
        case MemberState.Closed() -> health.outOfService().withDetail("state", "closed");
        case MemberState.Failed(var cause) -> health.down().withDetail("error", cause.toString());
      }
    }
  }
}
