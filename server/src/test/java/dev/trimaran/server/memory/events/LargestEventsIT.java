package dev.trimaran.server.memory.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.events.client.backup.BackupGrpc;
import dev.trimaran.events.client.log.EventLogGrpc;
import dev.trimaran.events.client.persistent.PersistentSubscriptionsGrpc;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.server.cluster.Concurrently;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.ChildJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An empty node with all roles and a heap of 256 MB serves the largest events. */
class LargestEventsIT {

  private static final int EVENT_BYTES = 16 << 20;

  private static ClusterUnderTest cluster;
  private static Wire wire;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    var program =
        new Program("trimaran", ChildJvm.serverWithG1("256m"), Map.of(), Program.Flags.EVENTS);
    Program server = TestProgram.withMasterKey(program.with("server"));
    cluster =
        ClusterUnderTest.prepare(
            new ClusterSpec(server, Set.of(Role.values()), 1, 1, false, Await.TIMEOUT), directory);
    cluster.launch(cluster.program().with("--cache-shards", "1"), 1);
    cluster.awaitProbe(Port.CLIENT, "/readyz");
    wire = new Wire(new Target(1, cluster.layout().port(1, Port.EVENTS), 1, 1, 1, 1));
    AppendRecipes.append(wire, "large", "t", List.of(AppendRecipes.bytes(EVENT_BYTES)));
    AppendRecipes.append(wire, "links", "$>", List.of(ByteString.copyFromUtf8("0@large")));
  }

  @AfterAll
  static void stop() throws IOException {
    cluster.close();
    wire.close();
    cluster.deleteData();
  }

  @Test
  void everyKindOfAppendAcceptsTheMaximumSizeAndIsBackedUp() throws Exception {
    long bytes = 0;
    for (var method : new AppendRecipes(wire).methods()) {
      ByteString data = AppendRecipes.bytes(EVENT_BYTES - 4_096);
      // The previous append's log entry is freed asynchronously.
      Await.until(
          Wire.name(method.getKey()) + " succeeds",
          () -> Wire.unlessLimited(() -> method.getValue().send(2, data)));
      bytes += 2L * data.size();
    }
    assertThat(wire.start(BackupGrpc.getReadMethod(), "").sum(Message::getSerializedSize))
        .isGreaterThan(bytes);
  }

  @Test
  void everyRestartedGroupDeliversAlthoughOtherClientsStall() throws Exception {
    List<Integer> groups = IntStream.range(0, 16).boxed().toList();
    for (int group : groups) {
      wire.call(PersistentSubscriptionsGrpc.getCreateMethod(), GroupRecipes.definition(group));
    }
    wire.call(PersistentSubscriptionsGrpc.getRestartSubsystemMethod(), "");
    try (Wire stalled = wire.another()) {
      stalled.start(EventLogGrpc.getReadEventsMethod(), "stream: 'large'");
      stalled.start(StreamsGrpc.getReadMethod(), ReadRecipes.read("links", "subscription {}"));
      Concurrently.forEach(
          groups,
          group -> {
            try (var call = GroupRecipes.connect(wire, group)) {
              assertThat(call.next().hasSubscriptionConfirmation()).isTrue();
              assertThat(call.next().getEvent().getEvent().getData().size()).isEqualTo(EVENT_BYTES);
            }
          });
    }
  }
}
