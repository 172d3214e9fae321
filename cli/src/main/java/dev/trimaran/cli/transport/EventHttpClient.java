package dev.trimaran.cli.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cli.model.CliError;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;

/** An HTTP client for the health and metrics endpoints of one node's event store. */
public final class EventHttpClient implements AutoCloseable {

  private final String endpoint;
  private final String scheme;
  private final String credentials;
  private final Duration timeout;
  private final HttpClient client;

  /**
   * Creates a client, which connects on the first request.
   *
   * @param endpoint the address as {@code host:port}
   * @param credentials {@code user:password}, or empty
   * @param timeout the timeout for each request
   */
  public EventHttpClient(
      String endpoint, Transport transport, String credentials, Duration timeout) {
    this.endpoint = endpoint;
    this.scheme = transport instanceof Transport.Plaintext ? "http://" : "https://";
    this.credentials = credentials;
    this.timeout = timeout;
    HttpClient.Builder builder =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(timeout);
    if (transport instanceof Transport.CustomTls(Path file)) {
      builder.sslContext(TrustedCertificates.context(file));
    }
    this.client = builder.build();
  }

  /** Returns the URL of a path on this node. */
  public URI address(String path) {
    return URI.create(scheme + endpoint + path);
  }

  /**
   * Sends a GET request.
   *
   * @throws IOException if the request fails and a retry may succeed
   * @throws CliError if a retry cannot succeed, because the TLS settings of client and server do
   *     not match
   */
  public HttpResponse<String> get(String path) throws IOException, InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(address(path)).timeout(timeout);
    if (!credentials.isEmpty()) {
      String encoded = Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
      request.header("Authorization", "Basic " + encoded);
    }
    try {
      return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      Optional<CliError> tlsError = TransportErrors.of(endpoint, e);
      if (tlsError.isPresent()) {
        throw tlsError.get();
      }
      throw e;
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
