package dev.trimaran.server.events;

import static dev.trimaran.server.InProcessCluster.launch;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimaran.events.client.features.ServerFeaturesGrpc;
import dev.trimaran.events.client.gossip.GossipGrpc;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.users.DetailsReq;
import dev.trimaran.events.client.users.UsersGrpc;
import dev.trimaran.server.InProcessCluster;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.config.ServerConfig;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that has not yet caught up with the entries committed before it started. */
@Tag("slow")
class EventAccessBehindTest {

  private static final String ADMIN =
      "Basic "
          + Base64.getEncoder().encodeToString("admin:changeit".getBytes(StandardCharsets.UTF_8));

  @TempDir Path directory;

  /** The cluster may have changed the default password, so this node must not accept it. */
  @Test
  void aNodeAuthenticatesNoUserUntilItHasCaughtUp() throws Exception {
    ServerConfig config =
        new InProcessCluster(directory, 3, "--roles=events", "--events-authentication=on")
            .config(1);
    try (RunningRoles alone = launch(config)) {
      int port = requireNonNull(alone.events()).address().port();
      ManagedChannel channel =
          NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
      try {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), ADMIN);
        var users =
            UsersGrpc.newBlockingStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .withDeadlineAfter(20, TimeUnit.SECONDS);
        StatusRuntimeException refused =
            catchThrowableOfType(
                StatusRuntimeException.class,
                () -> users.details(DetailsReq.getDefaultInstance()).hasNext());
        assertThat(refused).isNotNull();
        assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(refused.getStatus().getDescription()).contains("has just started");

        Empty empty = Empty.getDefaultInstance();
        assertThat(GossipGrpc.newBlockingStub(channel).read(empty).getMembersCount()).isPositive();
        assertThat(ServerFeaturesGrpc.newBlockingStub(channel).getSupportedMethods(empty))
            .isNotNull();
        assertThat(stats(port)).isEqualTo(401);
      } finally {
        channel.shutdownNow();
      }
    }
  }

  private static int stats(int port) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/stats"))
            .header("Authorization", ADMIN)
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
    }
  }
}
