package dev.trimaran.server.memory.eventdata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.cluster.ServerProcess;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.ChildJvm;
import dev.trimaran.testsupport.Soak;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Growth up to the limit cannot be undone, so it does not run on the oracle's shared node. */
@Tag("soak")
class EventGrowthIT {

  private static final int HEAP_MB = Soak.size(96, 256);

  @TempDir private Path directory;
  private int next;

  private static Program server(int heapMb) {
    return new Program(
            "trimaran", ChildJvm.serverWithG1(heapMb + "m"), Map.of(), Program.Flags.EVENTS)
        .with("server");
  }

  @Test
  void rejectsNewStreamsAndTagsUntilTheHeapIsRaised() throws Exception {
    var spec = new ClusterSpec(server(HEAP_MB), Set.of(Role.EVENTS), 1, 1, false, Await.TIMEOUT);
    try (ClusterUnderTest cluster = ClusterUnderTest.prepare(spec, directory)) {
      ServerProcess process = cluster.layout().server(1);
      try (EventDataBook client = start(cluster, HEAP_MB)) {
        client.fill();
        assertThatThrownBy(() -> grow(client, 10_000))
            .isInstanceOfSatisfying(
                StatusRuntimeException.class,
                e -> assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED))
            .hasMessageContaining("event_data");
        assertThatThrownBy(() -> grow(client, 10_000)).hasMessageContaining("event_data");
        client.append(0, number -> "grown-" + number, number -> List.of());
        assertThat(process.log()).filteredOn(line -> line.contains("rejects writes")).hasSize(1);
      }
      process.kill();
      try (EventDataBook client = start(cluster, HEAP_MB)) {
        client.checkData();
      }
      process.kill();
      try (EventDataBook client = start(cluster, 2 * HEAP_MB)) {
        grow(client, 4);
      }
    }
  }

  private static EventDataBook start(ClusterUnderTest cluster, int heapMb)
      throws InterruptedException {
    cluster.launch(server(heapMb), 1);
    cluster.awaitProbe(Port.EVENTS, "/readyz");
    return new EventDataBook(new Target(1, cluster.layout().port(1, Port.EVENTS), 1, 1, 1, 1));
  }

  private void grow(EventDataBook client, int batches) {
    for (int batch = 0; batch < batches; batch++) {
      try {
        client.append(
            next,
            number -> "grown-" + number,
            number -> number % 4 == 0 ? List.of("n:" + number) : List.of());
        next += EventDataBook.BATCH;
      } catch (StatusRuntimeException e) {
        // Near the limit, the node is busy while it writes an index segment.
        if (e.getStatus().getCode() != Status.Code.UNAVAILABLE || batch == batches - 1) {
          throw e;
        }
      }
    }
  }
}
