package dev.trimaran.benchmarks.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.benchmarks.library.child.ApiCalls;
import dev.trimaran.benchmarks.library.child.ApiCalls.Operation;
import dev.trimaran.benchmarks.library.child.Child;
import dev.trimaran.benchmarks.library.child.TrimaranApi;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import java.util.List;
import org.junit.jupiter.api.Test;

class TrimaranApiIT {

  /** Every thread makes at least one verified call, and the child exits if a result is wrong. */
  @Test
  void runsEveryOperationOnThreeEmbeddedMembers() throws Exception {
    try (var group = ServerGroup.temporary("bench-api")) {
      var child =
          new ChildJvm(
              group,
              Child.Kind.API,
              System.getProperty("java.class.path"),
              TrimaranApi.class.getName(),
              List.of("-XX:TieredStopAtLevel=1"));
      assertThat(Long.parseLong(child.ask(ApiCalls.IDLE_HEAP))).isPositive();
      for (Operation operation : Operation.values()) {
        child.ask(operation.name());
        assertThat(child.ask("4 0 50").split(" ", -1)).as(operation.label()).hasSize(3);
      }
    }
  }
}
