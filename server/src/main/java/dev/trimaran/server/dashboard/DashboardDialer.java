package dev.trimaran.server.dashboard;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.base.tls.TlsProblem;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.http.PortTls;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends requests to the dashboards of other nodes. This class is thread-safe.
 *
 * <p>An address without a scheme is dialed in the way that this node's own dashboard listens. In
 * the mode {@code optional}, a failed request is repeated in clear text, because the other node may
 * not have been restarted with TLS yet. In the mode {@code require} there is no such fallback,
 * since it would reveal the password to anyone who can block TLS. None is needed either: by then,
 * the other dashboards are at least in the mode {@code optional}, and accept TLS.
 */
final class DashboardDialer {

  private static final Logger LOG = LoggerFactory.getLogger(DashboardDialer.class);
  private static final Duration TIMEOUT = Duration.ofMillis(700);

  /**
   * The timeout for reading a whole response. It is longer than the timeout for the headers,
   * because a node's first response contains its entire trace.
   */
  private static final Duration BODY_TIMEOUT = Duration.ofSeconds(10);

  /** How long a node that answered only in clear text is dialed without trying TLS. */
  private static final long CLEAR_TEXT_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final Optional<ServerConfig.Secret> password;
  private final PortTls own;
  private final Optional<Tls> tls;
  private final Map<HostPort, Long> clearTextSinceNanos = new ConcurrentHashMap<>();
  private @Nullable HttpClient client;
  private long reloadsOfClient;

  /**
   * Creates a dialer.
   *
   * @param own the TLS of this node's dashboard
   * @param tls the client certificate and the trusted CAs, or empty for the JVM's defaults
   */
  DashboardDialer(Optional<ServerConfig.Secret> password, PortTls own, Optional<Tls> tls) {
    this.password = password;
    this.own = own;
    this.tls = tls;
  }

  /** Sends a GET request for a path with its query, and waits for the whole response. */
  <T> HttpResponse<T> get(HostPort node, String target, HttpResponse.BodyHandler<T> body)
      throws ExecutionException, TimeoutException, InterruptedException {
    if (node.scheme() != HostPort.Scheme.NONE) {
      return send(node.url(), target, body);
    }
    if (own.listener().isEmpty()) {
      return send("http://" + node, target, body);
    }
    return own.acceptsClearText()
        ? getEitherWay(node, target, body)
        : send("https://" + node, target, body);
  }

  private <T> HttpResponse<T> getEitherWay(
      HostPort node, String target, HttpResponse.BodyHandler<T> body)
      throws ExecutionException, TimeoutException, InterruptedException {
    Long since = clearTextSinceNanos.remove(node);
    if (since == null || System.nanoTime() - since >= CLEAR_TEXT_NANOS) {
      try {
        return send("https://" + node, target, body);
      } catch (ExecutionException e) {
        since = System.nanoTime();
      }
    }
    HttpResponse<T> response = send("http://" + node, target, body);
    if (response.statusCode() == 200) {
      clearTextSinceNanos.put(node, since);
    }
    return response;
  }

  private <T> HttpResponse<T> send(String url, String target, HttpResponse.BodyHandler<T> body)
      throws ExecutionException, TimeoutException, InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + target)).timeout(TIMEOUT);
    password.ifPresent(
        secret -> request.header("Authorization", WebServer.authorizationHeader(secret)));
    var pending = client().sendAsync(request.build(), body);
    try {
      return pending.get(BODY_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      pending.cancel(true);
      throw e;
    } catch (ExecutionException e) {
      if (tls.isPresent() && isTlsFailure(e)) {
        TlsProblem problem = tls.get().explainAsClient(e);
        if (tls.get().recordFailure(problem)) {
          LOG.warn("cannot connect to the dashboard at {}: {}", url, problem);
        }
      }
      throw e;
    }
  }

  /** Returns whether a request failed because of TLS, which shows that the node is running. */
  static boolean isTlsFailure(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SSLException) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the HTTP client. A reload replaces the client, because its pooled connections were
   * verified against the previous files.
   */
  private synchronized HttpClient client() {
    long reloads = tls.map(Tls::reloads).orElse(0L);
    if (client == null || reloads != reloadsOfClient) {
      if (client != null) {
        client.shutdown();
      }
      HttpClient.Builder builder =
          HttpClient.newBuilder()
              .version(HttpClient.Version.HTTP_1_1)
              .proxy(HttpClient.Builder.NO_PROXY);
      tls.map(Tls::context).ifPresent(builder::sslContext);
      client = builder.build();
      reloadsOfClient = reloads;
    }
    return client;
  }
}
