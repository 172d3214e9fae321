package dev.trimaran.client.transport;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;

/** An HTTP client for the health and metrics endpoints on one port of a node. */
public final class EventHttpClient implements AutoCloseable {

  private final String endpoint;
  private final String scheme;
  private final Credentials credentials;
  private final Duration timeout;
  private final HttpClient client;

  /**
   * Creates a client, which connects on the first request.
   *
   * @param endpoint the address as {@code host:port}
   * @param credentials the TLS settings, and the login for basic authentication
   * @param timeout the timeout for each request
   */
  public EventHttpClient(String endpoint, Credentials credentials, Duration timeout) {
    this.endpoint = endpoint;
    this.scheme = credentials.usesTls() ? "https://" : "http://";
    this.credentials = credentials;
    this.timeout = timeout;
    HttpClient.Builder builder =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(timeout);
    if (credentials.usesTls()) {
      builder.sslContext(ClientConfigs.sslContext(credentials));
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
   * @throws TrimaranException if a retry cannot succeed, because the TLS settings of client and
   *     server do not match
   */
  public HttpResponse<String> get(String path) throws IOException, InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(address(path)).timeout(timeout);
    if (credentials.hasLogin()) {
      request.header("Authorization", credentials.basicAuthorization());
    }
    try {
      return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      Optional<TrimaranException> tlsError = TransportErrors.ofHandshake(endpoint, credentials, e);
      // A node that is starting or stopping may close the connection during the handshake.
      if (tlsError.isPresent() && !TransportErrors.wasClosed(credentials, e)) {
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
