package dev.trimaran.cache.cluster.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.session.Session;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ShardingAuditTest {
  private static final CommandSpec RENAME = CommandSpec.named("rename").arity(3).build(_ -> {});

  private long nowMs = 1;
  private final ShardingAudit audit = new ShardingAudit(() -> nowMs);

  private void count(String library) {
    Session session = new Session(1);
    session.library(library);
    audit.count(ShardingAudit.Kind.COMMAND, RENAME, Arguments.of("RENAME", "a", "b"), session);
  }

  @Test
  void forgetsARequestAfterADay() {
    for (int hour = 0; hour < 100; hour++) {
      count("Jedis");
      nowMs += Duration.ofHours(1).toMillis();
    }
    assertThat(audit.lastDay().values()).containsExactly(24L);
    nowMs += Duration.ofDays(1).toMillis();
    assertThat(audit.lastDay()).isEmpty();
  }

  @Test
  void countsEveryRequestButLimitsTheNames() {
    IntStream.range(0, 5000).forEach(number -> count("library" + number));
    assertThat(audit.lastDay()).hasSize(201);
    assertThat(audit.lastDay().values().stream().mapToLong(Long::longValue).sum()).isEqualTo(5000);
  }
}
