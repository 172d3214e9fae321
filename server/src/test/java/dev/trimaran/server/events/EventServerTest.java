package dev.trimaran.server.events;

import static dev.trimaran.server.InProcessCluster.launch;
import static dev.trimaran.server.InProcessCluster.startReady;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.client.archive.Backup;
import dev.trimaran.events.client.archive.BackupTransfer;
import dev.trimaran.events.client.archive.BackupWriter;
import dev.trimaran.events.client.backup.BackupGrpc;
import dev.trimaran.events.client.operations.OperationsGrpc;
import dev.trimaran.events.client.operations.SetNodePriorityReq;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.users.ChangePasswordReq;
import dev.trimaran.events.client.users.CreateReq;
import dev.trimaran.events.client.users.DetailsReq;
import dev.trimaran.events.client.users.UsersGrpc;
import dev.trimaran.server.InProcessCluster;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.host.Instruments;
import dev.trimaran.server.host.RaftHost;
import dev.trimaran.server.restore.EventRestore;
import dev.trimaran.server.tls.ServerTls;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventServerTest {

  @TempDir Path directory;

  private ServerConfig config(String... more) {
    return new InProcessCluster(directory, 1, "--roles=events").config(1, more);
  }

  private static HttpResponse<String> get(EventServer server, String path)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + server.address().port() + path);
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }
  }

  @Test
  void answersOverHttpAsKurrentDbDoes() throws Exception {
    ServerConfig config = config();
    try (RunningRoles running = startReady(config)) {
      EventServer server = requireNonNull(running.events());
      assertThat(get(server, "/health/live").statusCode()).isEqualTo(204);
      for (String path : List.of("/health/live?liveCode=200", "/ping", "/", "/web/index.html")) {
        assertThat(get(server, path).statusCode()).as(path).isEqualTo(200);
      }
      assertThat(get(server, "/health/ready").statusCode()).isEqualTo(204);
      assertThat(get(server, "/info").body())
          .contains("\"state\":\"leader\"", "\"type\":\"insecure\"");
      assertThat(get(server, "/stats").body())
          .contains("\"events\":0", "\"streams\":0", "\"scavenge\":{");
      assertThat(get(server, "/metrics").body())
          .contains("trimaran_events_is_leader 1.0", "trimaran_events_events 0.0")
          .contains("trimaran_events_scavenge_running 0.0");
      assertThat(get(server, "/gossip").body())
          .contains("\"state\":\"Leader\"", "\"isAlive\":true");
      assertThat(Files.isDirectory(directory.resolve("n1/group-0000000000000002"))).isTrue();
    }
  }

  @Test
  void acceptsSetNodePriorityAndRestartPersistentSubscriptions() throws Exception {
    ServerConfig config = config();
    serve(
        config,
        (server, channel) -> {
          var operations = OperationsGrpc.newBlockingStub(channel);
          var _ =
              operations.setNodePriority(SetNodePriorityReq.newBuilder().setPriority(-7).build());
          assertThat(get(server, "/gossip").body()).contains("\"nodePriority\":-7");
          assertThat(operations.restartPersistentSubscriptions(Empty.getDefaultInstance()))
              .isNotNull();
        });
  }

  /** An action that uses a node and a channel to it. */
  private interface Work {
    void with(EventServer server, ManagedChannel channel) throws Exception;
  }

  /** Starts a node, runs the action, and stops the node. */
  private static void serve(ServerConfig config, Work work) throws Exception {
    try (RunningRoles running = startReady(config)) {
      EventServer server = requireNonNull(running.events());
      ManagedChannel channel =
          NettyChannelBuilder.forAddress("127.0.0.1", server.address().port())
              .usePlaintext()
              .build();
      try {
        work.with(server, channel);
      } finally {
        channel.shutdownNow();
      }
    }
  }

  private static <S extends AbstractStub<S>> S as(String credentials, S stub) {
    Metadata headers = new Metadata();
    headers.put(
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
        "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)));
    return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private static String name(ManagedChannel channel, String login, String password) {
    var self = DetailsReq.Options.newBuilder().setLoginName(login);
    return as(login + ":" + password, UsersGrpc.newBlockingStub(channel))
        .details(DetailsReq.newBuilder().setOptions(self).build())
        .next()
        .getUserDetails()
        .getFullName();
  }

  private static void backUp(ManagedChannel channel, String credentials, Path to) {
    try (BackupWriter writer = Backup.open(to).write(1 << 20)) {
      long next =
          new BackupTransfer(writer, (lastIndex, goalIndex) -> {})
              .run(as(credentials, BackupGrpc.newBlockingStub(channel))::read);
      assertThat(next).isPositive();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  @Tag("slow")
  void aBackupRestoresUsersAndTheirPasswords() throws Exception {
    Path backup = directory.resolve("backup");
    ServerConfig config = config("--events-authentication=on");
    serve(
        config,
        (server, channel) -> {
          var users = as("admin:changeit", UsersGrpc.newBlockingStub(channel));
          var ann = CreateReq.Options.newBuilder().setLoginName("ann").setPassword("secret");
          assertThat(
                  users.create(CreateReq.newBuilder().setOptions(ann.setFullName("Ann")).build()))
              .isNotNull();
          var changed =
              ChangePasswordReq.Options.newBuilder()
                  .setLoginName("admin")
                  .setCurrentPassword("changeit")
                  .setNewPassword("better");
          assertThat(
                  users.changePassword(ChangePasswordReq.newBuilder().setOptions(changed).build()))
              .isNotNull();
          backUp(channel, "admin:better", backup);
        });
    Files.move(directory.resolve("n1"), directory.resolve("old"));
    assertThat(EventRestore.run(config, backup)).isPositive();
    serve(
        config,
        (server, channel) -> {
          assertThat(name(channel, "ann", "secret")).isEqualTo("Ann");
          assertThat(name(channel, "admin", "better")).isNotEmpty();
          assertThatThrownBy(() -> name(channel, "admin", "changeit"))
              .hasMessageContaining("UNAUTHENTICATED");
        });
  }

  @Test
  @Tag("slow")
  void aNodeWithoutALeaderIsLiveButNotReady() throws Exception {
    ServerConfig config = new InProcessCluster(directory, 3, "--roles=events").config(1);
    try (RunningRoles alone = launch(config)) {
      EventServer server = requireNonNull(alone.events());
      assertThat(get(server, "/livez").statusCode()).isEqualTo(204);
      for (String path : List.of("/health/ready", "/health/live", "/ping")) {
        assertThat(get(server, path).statusCode()).as(path).isEqualTo(503);
      }
      assertThat(get(server, "/info").body()).contains("\"state\":\"unknown\"");
    }
  }

  @Test
  void rejectsAnInvalidCertificateFile() throws Exception {
    Path file = Files.writeString(directory.resolve("no.pem"), "no");
    ServerConfig config = config("--events-tls-cert=" + file, "--events-tls-key=" + file);
    assertThatThrownBy(() -> RaftHost.open(config, ServerTls.load(config), Instruments.NONE))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(file + " has no certificate in PEM");
  }
}
