package dev.trimaran.server.events;

import static dev.trimaran.server.InProcessCluster.single;
import static dev.trimaran.server.InProcessCluster.startReady;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.events.client.gossip.GossipGrpc;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.users.DetailsReq;
import dev.trimaran.events.client.users.UsersGrpc;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.config.ServerConfig;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One TLS port serves gRPC, HTTP/1.1 and HTTP/2. */
@Tag("slow")
class EventServerTlsTest {

  @TempDir Path directory;

  @Test
  void oneTlsPortServesHttp1Http2AndGrpc() throws Exception {
    Credential.Paths files =
        Credential.selfSigned(CertificateRequest.server("server", "127.0.0.1", "localhost"))
            .write(directory, "server");
    Path certificate = files.certificate();
    Path key = files.key();
    ServerConfig config =
        single(
            directory,
            "--roles=events",
            "--events-tls-cert=" + certificate,
            "--events-tls-key=" + key);
    try (RunningRoles running = startReady(config)) {
      EventServer server = requireNonNull(running.events());
      for (HttpClient.Version version :
          List.of(HttpClient.Version.HTTP_1_1, HttpClient.Version.HTTP_2)) {
        HttpResponse<String> info = https(server, certificate, version);
        assertThat(info.version()).isEqualTo(version);
        assertThat(info.body()).contains("\"state\":\"leader\"", "\"type\":\"internal\"");
      }
      ManagedChannel channel =
          NettyChannelBuilder.forAddress("127.0.0.1", server.address().port())
              .sslContext(GrpcSslContexts.forClient().trustManager(certificate.toFile()).build())
              .build();
      try {
        assertThat(
                GossipGrpc.newBlockingStub(channel)
                    .read(Empty.getDefaultInstance())
                    .getMembersCount())
            .isEqualTo(1);
        Metadata headers = new Metadata();
        headers.put(
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
            "Basic "
                + Base64.getEncoder()
                    .encodeToString("admin:changeit".getBytes(StandardCharsets.UTF_8)));
        var admin =
            UsersGrpc.newBlockingStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .details(DetailsReq.getDefaultInstance());
        assertThat(admin.next().getUserDetails().getLoginName()).isEqualTo("admin");
      } finally {
        channel.shutdownNow();
      }
      var toolkit =
          RemoteConfig.of("127.0.0.1:" + server.address().port())
              .withTls(certificate)
              .withLogin("admin", "changeit");
      try (var log = RemoteEventLog.connect(toolkit)) {
        assertThat(log.read(Read.stream("s-1").upToDate()).events()).isEmpty();
      }
    }
  }

  private static HttpResponse<String> https(
      EventServer server, Path trusted, HttpClient.Version version)
      throws IOException, InterruptedException {
    SSLContext context = Tls.builder().trust(trusted).load().context();
    URI uri = URI.create("https://127.0.0.1:" + server.address().port() + "/info");
    try (HttpClient client = HttpClient.newBuilder().version(version).sslContext(context).build()) {
      return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }
  }
}
