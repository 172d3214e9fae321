package dev.trimaran.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.cli.output.Console;
import dev.trimaran.events.client.operations.OperationsGrpc;
import dev.trimaran.events.client.operations.ScavengeResp;
import dev.trimaran.events.client.operations.StartScavengeReq;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs subcommands against servers whose certificate is not signed by a public CA. */
@Tag("slow")
class TlsOptionsTest {

  @TempDir private static Path directory = Path.of("");

  private final ByteArrayOutputStream said = new ByteArrayOutputStream();

  /** Creates a certificate that is valid only for 127.0.0.1. */
  @BeforeAll
  static void certify() throws IOException {
    Credential.selfSigned(CertificateRequest.server("node", "127.0.0.1"))
        .write(file("CERTIFICATE"), file("PRIVATE KEY"));
  }

  private static Path file(String what) {
    return directory.resolve(what.replace(' ', '-') + ".pem");
  }

  private static final class Operations extends OperationsGrpc.OperationsImplBase {
    @Override
    public void startScavenge(StartScavengeReq request, StreamObserver<ScavengeResp> answer) {
      answer.onNext(ScavengeResp.newBuilder().setScavengeId("the-id").build());
      answer.onCompleted();
    }
  }

  private int run(String... words) {
    said.reset();
    var printed = new PrintStream(said, true, UTF_8);
    return new Cli(new Console(InputStream.nullInputStream(), printed, printed, false)).run(words);
  }

  private String said() {
    return said.toString(UTF_8);
  }

  /** Runs a scavenge to exercise the connection, and returns the exit code. */
  private int speak(ServerCredentials node, String host, String... flags) throws IOException {
    Server server =
        NettyServerBuilder.forAddress(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.pick()), node)
            .addService(new Operations())
            .build()
            .start();
    try {
      List<String> words = new ArrayList<>(List.of("stream", "scavenge", "--no-wait"));
      words.addAll(List.of("--endpoints", host + ":" + server.getPort()));
      words.addAll(List.of(flags));
      return run(words.toArray(String[]::new));
    } finally {
      server.shutdownNow();
    }
  }

  private static ServerCredentials encrypted() throws IOException {
    return TlsServerCredentials.create(file("CERTIFICATE").toFile(), file("PRIVATE KEY").toFile());
  }

  @Test
  void trustsTheCertificateGivenWithTlsCa() throws IOException {
    int exit = speak(encrypted(), "127.0.0.1", "--tls-ca", file("CERTIFICATE").toString());
    assertThat(exit).as(said()).isZero();
    assertThat(said()).contains("the-id");
  }

  @Test
  void explainsAnUntrustedServerCertificate() throws IOException {
    assertThat(speak(encrypted(), "127.0.0.1", "--tls")).isEqualTo(3);
    assertThat(said())
        .contains("not signed by a trusted authority", "--tls-ca")
        .doesNotContain("Pipeline");
  }

  @Test
  void aCertificateForAnotherAddressIsRefused() throws IOException {
    String authority = file("CERTIFICATE").toString();
    assertThat(speak(encrypted(), "localhost", "--tls-ca", authority)).isEqualTo(3);
    assertThat(said()).contains("not valid for this address").doesNotContain("Pipeline");
  }

  @Test
  void explainsAMismatchBetweenTlsAndClearText() throws IOException {
    assertThat(speak(encrypted(), "127.0.0.1")).isEqualTo(3);
    assertThat(said())
        .contains("uses TLS, but the connection was made in clear text", "--tls-ca")
        .doesNotContain("Pipeline");
    assertThat(speak(InsecureServerCredentials.create(), "127.0.0.1", "--tls")).isEqualTo(3);
    assertThat(said()).contains("does not use TLS").doesNotContain("Pipeline");
  }

  @Test
  void aFileWithoutCertificatesIsRefused() throws IOException {
    String key = file("PRIVATE KEY").toString();
    assertThat(speak(encrypted(), "127.0.0.1", "--tls-ca", key)).isEqualTo(2);
    assertThat(said()).contains("has no certificate in PEM");
    assertThat(speak(encrypted(), "127.0.0.1", "--tls-ca", key + "x")).isEqualTo(2);
  }

  private static SSLContext context() throws IOException {
    return Tls.builder().identity(file("CERTIFICATE"), file("PRIVATE KEY")).load().context();
  }

  /** Answers the commands of one connection. */
  private static void serveCache(ServerSocket cache) {
    try (Socket client = context().getSocketFactory().createSocket(cache.accept(), null, true);
        var lines = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith("*")) { // an array header; the name follows its length
          lines.readLine();
          boolean greets = "HELLO".equals(lines.readLine());
          String reply = greets ? "*2\r\n+proto\r\n:2\r\n" : "+OK\r\n";
          client.getOutputStream().write(reply.getBytes(UTF_8));
        }
      }
    } catch (IOException e) {
      // The CLI rejected the certificate. The test checks its exit code.
    }
  }

  private int speakToCache(String... flags) throws IOException {
    try (ServerSocket cache =
        new ServerSocket(FreePorts.pick(), 1, InetAddress.getLoopbackAddress())) {
      Thread.ofVirtual().start(() -> serveCache(cache));
      List<String> words = new ArrayList<>(List.of("cache", "set", "k", "v"));
      words.addAll(List.of("--endpoint", "127.0.0.1:" + cache.getLocalPort()));
      words.addAll(List.of(flags));
      return run(words.toArray(String[]::new));
    }
  }

  @Test
  void cacheCommandsVerifyTheServerCertificate() throws IOException {
    int exit = speakToCache("--tls-ca", file("CERTIFICATE").toString());
    assertThat(exit).as(said()).isZero();
    assertThat(said()).contains("OK");
    assertThat(speakToCache("--tls")).isEqualTo(3);
    assertThat(said()).contains("not signed by a trusted authority", "--tls-ca");
  }

  @Test
  void statusUsesTheCaStoredInTheClusterDirectory() throws IOException {
    HttpsServer node =
        HttpsServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.pick()), 0);
    node.setHttpsConfigurator(new HttpsConfigurator(context()));
    byte[] metrics = "trimaran_events_events 4711.0\n".getBytes(UTF_8);
    node.createContext(
        "/metrics",
        exchange -> {
          exchange.sendResponseHeaders(200, metrics.length);
          exchange.getResponseBody().write(metrics);
          exchange.close();
        });
    node.start();
    try {
      Files.writeString(
          directory.resolve("cluster.properties"),
          String.format(
              Locale.ROOT,
              "nodes=1\nport-base=%d\nevents-port=%d\nevents-tls-ca=%s\n",
              FreePorts.pickBase(),
              node.getAddress().getPort(),
              file("CERTIFICATE")));
      run("status", "--dir", directory.toString());
      assertThat(said()).contains("4711");
    } finally {
      node.stop(0);
    }
  }
}
