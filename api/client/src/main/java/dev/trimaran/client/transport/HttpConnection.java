package dev.trimaran.client.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.net.HttpRequests;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Sends HTTP requests to one port of a node, without a proxy. An instance holds no socket. */
public final class HttpConnection {

  /** A response with any status. */
  public record Response(int statusCode, String body) {}

  private final String endpoint;
  private final Credentials credentials;
  private final Duration timeout;

  /**
   * Creates a connection to {@code host:port}.
   *
   * @param credentials the TLS settings, and the login for basic authentication
   * @param timeout the timeout for connecting, and for each read
   */
  public HttpConnection(String endpoint, Credentials credentials, Duration timeout) {
    this.endpoint = endpoint;
    this.credentials = credentials;
    this.timeout = timeout;
  }

  /** Returns the URL of a path on this node. */
  public URI address(String path) {
    return URI.create((credentials.usesTls() ? "https://" : "http://") + endpoint + path);
  }

  /**
   * Sends a GET request.
   *
   * @throws IOException if the request fails and a retry may succeed
   * @throws TrimaranException if the TLS settings of client and server do not match
   */
  public Response get(String path) throws IOException {
    return send(path, null);
  }

  /**
   * Like {@link #get}, for a POST request. It must be idempotent, because the JDK may resend it.
   */
  public Response post(String path, String body) throws IOException {
    return send(path, body);
  }

  /**
   * Prepares a request without the login, for a caller that must know how far a failed request got.
   */
  public HttpURLConnection prepare(String path) throws IOException {
    SSLContext tls = credentials.usesTls() ? ClientConfigs.sslContext(credentials) : null;
    HttpURLConnection http = HttpRequests.prepare(address(path), tls, timeout);
    http.setRequestProperty("Connection", "close");
    http.setRequestProperty("Accept", "*/*");
    return http;
  }

  private Response send(String path, @Nullable String body) throws IOException {
    HttpURLConnection http = prepare(path);
    if (credentials.hasLogin()) {
      http.setRequestProperty("Authorization", credentials.basicAuthorization());
    }
    try {
      if (body != null) {
        http.setDoOutput(true);
        http.getOutputStream().write(body.getBytes(UTF_8));
      }
      int status = http.getResponseCode();
      InputStream in =
          status < HttpURLConnection.HTTP_BAD_REQUEST
              ? http.getInputStream()
              : http.getErrorStream();
      return new Response(status, in == null ? "" : new String(in.readAllBytes(), UTF_8));
    } catch (IOException e) {
      Optional<TrimaranException> tlsError = TransportErrors.ofHandshake(endpoint, credentials, e);
      // A node that is starting or stopping may close the connection during the handshake.
      if (tlsError.isPresent() && !TransportErrors.wasClosed(credentials, e)) {
        throw tlsError.get();
      }
      throw e;
    } finally {
      http.disconnect();
    }
  }
}
