package dev.trimaran.cache.node.listener;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The embeddable cache with {@link CacheConfig.Tls} and client certificates. */
@Tag("slow")
class CacheTlsTest {

  @TempDir private Path directory = Path.of("");
  private final CertificateAuthority ca = CertificateAuthority.create("CA");
  private RunningCache cache;
  private Tls client;

  @BeforeEach
  void start() throws IOException {
    Path servers = ca.writeCertificate(directory.resolve("servers.crt"));
    Path clients = ca.writeCertificate(directory.resolve("clients.crt"));
    Credential.Paths node =
        ca.issue(CertificateRequest.server("node", "127.0.0.1")).write(directory, "node");
    var files = new CacheConfig.Tls(node.certificate(), node.key(), Optional.of(clients));
    cache = RunningCache.start(Optional.empty(), Optional.of(files));
    client =
        ca.issue(CertificateRequest.client("c")).write(directory, "c").tls().trust(servers).load();
  }

  @AfterEach
  void stop() {
    cache.close();
  }

  private SSLSocket connect() throws IOException {
    var socket =
        client.context().getSocketFactory().createSocket("127.0.0.1", cache.address().getPort());
    socket.setSoTimeout(30_000);
    return (SSLSocket) socket;
  }

  private static String ask(Socket socket, String request) throws IOException {
    socket.getOutputStream().write((request + "\r\n").getBytes(UTF_8));
    return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine();
  }

  @Test
  void replacingTheCaClosesItsClientsWithoutARestart() throws IOException {
    try (Socket socket = connect()) {
      assertThat(ask(socket, "PING")).isEqualTo("+PONG");
      CertificateAuthority.create("new CA").writeCertificate(directory.resolve("clients.crt"));
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void aPipelineThatFollowsTheHandshakeAndAHalfCloseIsAnswered() throws IOException {
    for (int requests : new int[] {1, 100_000}) {
      try (Socket socket = connect()) {
        socket.getOutputStream().write("PING\r\n".repeat(requests).getBytes(UTF_8));
        socket.shutdownOutput();
        assertThat(socket.getInputStream().readAllBytes()).hasSize("+PONG\r\n".length() * requests);
      }
    }
  }

  @Test
  void aScriptCanBeTheFirstRequest() throws IOException {
    try (Socket socket = connect()) {
      assertThat(ask(socket, "EVAL \"return 7\" 0")).isEqualTo(":7");
    }
  }

  @Test
  void renegotiationIsRejected() throws IOException {
    try (SSLSocket socket = connect()) {
      socket.setEnabledProtocols(new String[] {"TLSv1.2"});
      assertThat(ask(socket, "PING")).isEqualTo("+PONG");
      assertThatThrownBy(
              () -> {
                socket.startHandshake();
                ask(socket, "PING").length();
              })
          .isInstanceOf(IOException.class);
    }
    try (Socket other = connect()) {
      assertThat(ask(other, "PING")).isEqualTo("+PONG");
    }
  }

  @Test
  void aLocalConnectionNeedsNoCertificate() throws IOException {
    try (Socket socket = cache.node().connectLocally(Duration.ofSeconds(30))) {
      assertThat(ask(socket, "PING")).isEqualTo("+PONG");
    }
  }
}
