package dev.trimaran.events.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.client.features.ServerFeaturesGrpc;
import dev.trimaran.events.client.features.SupportedMethod;
import dev.trimaran.events.client.projections.ProjectionsGrpc;
import dev.trimaran.events.client.shared.Empty;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeaturesServiceTest {

  @TempDir private Path directory = Path.of("");

  @Test
  void advertisesOnlyImplementedServices() throws IOException {
    try (ApiFixture node = new ApiFixture(directory)) {
      List<String> services =
          ServerFeaturesGrpc.newBlockingStub(node.channel)
              .getSupportedMethods(Empty.getDefaultInstance())
              .getMethodsList()
              .stream()
              .map(SupportedMethod::getServiceName)
              .distinct()
              .toList();
      assertThat(services)
          .contains("event_store.client.streams.streams", "event_store.client.gossip.gossip")
          .doesNotContain("event_store.client.projections.projections");
      var projections = ProjectionsGrpc.newBlockingStub(node.channel);
      assertThatThrownBy(() -> projections.restartSubsystem(Empty.getDefaultInstance()))
          .hasMessageContaining("UNIMPLEMENTED: this server does not run projections");
    }
  }
}
