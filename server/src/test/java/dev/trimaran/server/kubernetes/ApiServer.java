package dev.trimaran.server.kubernetes;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A kube-apiserver process on loopback, and a client for its ConfigMaps. */
final class ApiServer implements AutoCloseable {

  private static final String OBJECTS = "/api/v1/namespaces/default/configmaps";

  final String name;

  private final int port = FreePorts.pick();
  private final String token = UUID.randomUUID().toString();
  private final Path directory;
  private final Process process;
  private final HttpClient http;

  /**
   * Starts the server and waits until it is ready.
   *
   * @param hasWatchCache whether the server answers lists and watches from its own copy, which one
   *     watch of the store keeps current. Otherwise each page and each watch reaches the store.
   */
  ApiServer(String program, Path parent, List<String> endpoints, boolean hasWatchCache)
      throws IOException, GeneralSecurityException {
    name = hasWatchCache ? "with-watch-cache" : "without-watch-cache";
    directory = Files.createDirectories(parent.resolve(name));
    Files.writeString(directory.resolve("tokens"), token + ",test,test,system:masters\n");
    CertificateAuthority.create("test")
        .issue(CertificateRequest.client("accounts"))
        .write(directory, "accounts");
    process =
        new ProcessBuilder(
                program,
                endpoints.stream()
                    .collect(Collectors.joining(",http://", "--etcd-servers=http://", "")),
                "--etcd-compaction-interval=3s",
                "--watch-cache=" + hasWatchCache,
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--secure-port=" + port,
                "--cert-dir=.",
                "--token-auth-file=tokens",
                "--authorization-mode=RBAC",
                "--service-account-issuer=https://localhost",
                "--service-account-key-file=accounts.crt",
                "--service-account-signing-key-file=accounts.key",
                "--service-cluster-ip-range=127.1.0.0/24")
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .start();
    try {
      await("its certificate", () -> Files.exists(directory.resolve("apiserver.key")));
      http = HttpClient.newBuilder().sslContext(trust()).build();
      await("readiness", () -> succeeds("/readyz") && succeeds("/api/v1/namespaces/default"));
    } catch (IOException | GeneralSecurityException | RuntimeException | AssertionError e) {
      process.destroyForcibly();
      throw e;
    }
  }

  private void await(String what, Callable<Boolean> condition) {
    Await.until(
        "kube-apiserver has " + what,
        () -> {
          if (!process.isAlive()) {
            throw new AssertionError("kube-apiserver has exited; see " + directory.resolve("log"));
          }
          return condition.call();
        });
  }

  private SSLContext trust() throws IOException, GeneralSecurityException {
    KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
    trusted.load(null, null);
    try (InputStream in = Files.newInputStream(directory.resolve("apiserver.crt"))) {
      trusted.setCertificateEntry(
          "server", CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, factory.getTrustManagers(), null);
    return context;
  }

  private boolean succeeds(String path) throws InterruptedException {
    try {
      return http.send(request(path).build(), HttpResponse.BodyHandlers.discarding()).statusCode()
          == 200;
    } catch (IOException e) {
      return false;
    }
  }

  /** Sends a request for the ConfigMaps. The suffix is a name with a slash, or a query. */
  HttpResponse<String> send(String method, String suffix, String json)
      throws IOException, InterruptedException {
    var body = HttpRequest.BodyPublishers.ofString(json);
    return http.send(
        request(OBJECTS + suffix).method(method, body).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Returns the lines of a watch, which the server ends after a few seconds. */
  Stream<String> watch(long afterVersion) throws IOException, InterruptedException {
    String query = "?watch=true&timeoutSeconds=4&resourceVersion=" + afterVersion;
    return http.send(request(OBJECTS + query).build(), HttpResponse.BodyHandlers.ofLines()).body();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + path))
        .header("Authorization", "Bearer " + token)
        .header("Content-Type", "application/json")
        .timeout(Duration.ofSeconds(20));
  }

  @Override
  public void close() {
    http.shutdownNow();
    process.destroyForcibly().onExit().join();
  }
}
