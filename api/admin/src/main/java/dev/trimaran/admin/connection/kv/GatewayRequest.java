package dev.trimaran.admin.connection.kv;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.transport.HttpConnection;
import dev.trimaran.raft.client.KvException;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import javax.net.ssl.SSLHandshakeException;

/**
 * One attempt to call an etcd API method. The request is sent as an HTTP POST to the JSON gateway
 * of one endpoint.
 */
final class GatewayRequest {

  /**
   * Thrown if the endpoint has no JSON gateway. In that case, the request is known to have had no
   * effect.
   */
  static final class NoGatewayException extends Exception {

    private static final long serialVersionUID = 1L;

    /** Whether the response had the HTTP status 400, with which a TLS port rejects clear text. */
    final boolean isBadRequest;

    NoGatewayException() {
      this(0);
    }

    NoGatewayException(int status) {
      isBadRequest = status == HttpURLConnection.HTTP_BAD_REQUEST;
    }
  }

  /**
   * The destination of a request.
   *
   * @param endpoint the address as {@code host:port}
   * @param credentials the TLS settings
   * @param token the authentication token, or an empty string
   */
  record Gateway(String endpoint, Credentials credentials, String token) {
    @Override
    public String toString() {
      return endpoint;
    }
  }

  private static final int OK = 200;
  private static final int FIRST_SERVER_ERROR_STATUS = 500;

  private final EtcdCall call;
  private final HttpURLConnection connection;
  private final boolean hasToken;

  private GatewayRequest(EtcdCall call, HttpURLConnection connection, boolean hasToken) {
    this.hasToken = hasToken;
    this.call = call;
    this.connection = connection;
  }

  /**
   * Sends the request and returns the response.
   *
   * @param millis the connect timeout and the read timeout
   * @throws KvException if the call failed or its outcome is unknown
   */
  static EtcdMessage send(Gateway gateway, EtcdCall call, byte[] body, int millis)
      throws NoGatewayException {
    HttpURLConnection http;
    try {
      http =
          new HttpConnection(gateway.endpoint(), gateway.credentials(), Duration.ofMillis(millis))
              .prepare("/v3/" + call.path());
      http.setRequestMethod("POST");
    } catch (IOException e) {
      throw new IllegalStateException("the JVM does not support HTTP", e);
    }
    if (!gateway.token().isEmpty()) {
      http.setRequestProperty("Authorization", gateway.token());
    }
    http.setDoOutput(true);
    // Stream the body, because the JDK would otherwise resend the request after a broken
    // connection.
    http.setFixedLengthStreamingMode(body.length);
    http.setRequestProperty("Content-Type", "application/json");
    if (!call.isSafeToRetry()) {
      // With this header, a server that has no gateway closes the connection before the body is
      // sent. We then know that the write was not applied.
      http.setRequestProperty("Expect", "100-continue");
    }
    return new GatewayRequest(call, http, !gateway.token().isEmpty()).send(body);
  }

  private EtcdMessage send(byte[] body) throws NoGatewayException {
    connect();
    OutputStream out = sendHeaders();
    try {
      out.write(body);
      out.close();
      int status = connection.getResponseCode();
      if (status == HttpURLConnection.HTTP_UNAUTHORIZED) {
        throw unauthorized();
      }
      InputStream in = status == OK ? connection.getInputStream() : connection.getErrorStream();
      return result(status, in == null ? new byte[0] : in.readAllBytes());
    } catch (SSLHandshakeException e) {
      throw rejectedHandshake(e);
    } catch (HttpRetryException ignored) {
      throw unauthorized();
    } catch (IOException e) {
      throw connectionLost(e);
    }
  }

  /**
   * Returns the exception for HTTP status 401. In streaming mode, the JDK discards the body of such
   * a response. Without a token, the status comes from another HTTP server, such as the dashboard.
   */
  private KvException unauthorized() throws NoGatewayException {
    if (!hasToken) {
      throw new NoGatewayException();
    }
    return KvException.of(
        Status.UNAUTHENTICATED.withDescription("etcdserver: invalid auth token"), true);
  }

  private void connect() {
    try {
      connection.connect();
    } catch (UnknownHostException e) {
      throw KvException.of(
          Status.UNAVAILABLE.withDescription("unknown host " + e.getMessage()).withCause(e), true);
    } catch (IOException e) {
      ConnectException refused = new ConnectException(e.getMessage());
      refused.initCause(e);
      throw KvException.of(Status.UNAVAILABLE.withCause(refused), true);
    }
  }

  /** Sends the headers. For a write, also waits for the server's 100 Continue response. */
  private OutputStream sendHeaders() throws NoGatewayException {
    try {
      return connection.getOutputStream();
    } catch (SocketTimeoutException ignored) {
      throw timedOut(true);
    } catch (SSLHandshakeException e) {
      throw rejectedHandshake(e);
    } catch (ProtocolException ignored) {
      throw new NoGatewayException(statusInsteadOfContinue());
    } catch (IOException ignored) {
      throw new NoGatewayException();
    }
  }

  private int statusInsteadOfContinue() {
    try {
      return connection.getResponseCode();
    } catch (IOException ignored) {
      return 0;
    }
  }

  /** In TLS 1.3, the client learns only at its first read that its certificate was rejected. */
  private static KvException rejectedHandshake(SSLHandshakeException e) {
    return KvException.of(Status.UNAVAILABLE.withCause(e), true);
  }

  /**
   * Returns the exception for a connection that broke after the client had started to send the
   * body.
   */
  private KvException connectionLost(IOException e) throws NoGatewayException {
    if (e instanceof SocketTimeoutException) {
      return timedOut(call.isSafeToRetry());
    }
    if (call.isSafeToRetry()) {
      throw new NoGatewayException();
    }
    return KvException.of(Status.UNAVAILABLE.withCause(e), false);
  }

  private KvException timedOut(boolean safe) {
    String text = "no response within " + connection.getReadTimeout() / 1000.0 + " s";
    return KvException.of(Status.DEADLINE_EXCEEDED.withDescription(text), safe);
  }

  private EtcdMessage result(int status, byte[] response) throws NoGatewayException {
    EtcdMessage message;
    try {
      message = EtcdMessage.read(response);
    } catch (IOException ignored) {
      if (call.isSafeToRetry() || status < FIRST_SERVER_ERROR_STATUS && status != OK) {
        throw new NoGatewayException(status);
      }
      throw KvException.of(Status.UNKNOWN.withDescription("HTTP status " + status), false);
    }
    // For a streaming call, the gateway wraps each message in a field named "result" or "error".
    EtcdMessage error = message.isMessage("error") ? message.message("error") : message;
    if (status == OK && !message.has("error")) {
      return message.has("result") ? message.message("result") : message;
    }
    if (status != OK
        && status < FIRST_SERVER_ERROR_STATUS
        && !error.has("code")
        && !error.has("grpc_code")) {
      // Another HTTP server, such as the dashboard, has rejected the path.
      throw new NoGatewayException();
    }
    throw rejection(error);
  }

  private KvException rejection(EtcdMessage error) throws NoGatewayException {
    int code = (int) error.number(error.has("grpc_code") ? "grpc_code" : "code");
    String text = error.text(error.has("message") ? "message" : "error");
    if (text.equals("Not Found")) { // The gateway's error for an unknown path.
      throw new NoGatewayException();
    }
    return KvException.of(Status.fromCodeValue(code).withDescription(text), call.isSafeToRetry());
  }
}
