package dev.trimaran.base.net;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * HTTP requests to a node. They avoid {@code java.net.http}, which takes a second to initialize.
 */
public final class HttpRequests {

  private HttpRequests() {}

  /**
   * Prepares a request that uses no proxy and follows no redirect. It does not connect yet.
   *
   * @param tls the context for an {@code https://} URL, or null for an {@code http://} URL
   * @param timeout the timeout for connecting, and for each read
   */
  public static HttpURLConnection prepare(URI url, @Nullable SSLContext tls, Duration timeout)
      throws IOException {
    var http = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
    if (tls != null) {
      ((HttpsURLConnection) http).setSSLSocketFactory(tls.getSocketFactory());
    }
    int millis = Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE);
    http.setConnectTimeout(millis);
    http.setReadTimeout(millis);
    http.setInstanceFollowRedirects(false);
    return http;
  }
}
