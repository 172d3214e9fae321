package dev.trimaran.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.List;

/**
 * Implements {@code trimaran server --health-check URL}. Container health checks use this command,
 * because the container image does not include curl. Docker reserves exit code 2 in health checks,
 * so even a usage error exits with code 1.
 */
final class HealthCheck {

  static final String FLAG = "--health-check";

  private static final int TIMEOUT_MS = 5_000;
  private static final int MAX_BODY_BYTES = 4 << 10;

  private HealthCheck() {}

  /**
   * Requests the URL and prints the outcome.
   *
   * @param arguments the arguments after the flag
   * @return 0 if the response has a 2xx status, otherwise 1
   */
  static int run(List<String> arguments, PrintStream out, PrintStream err) {
    if (arguments.size() != 1 || !arguments.getFirst().matches("https?://.+")) {
      err.println("trimaran: " + FLAG + " takes one URL, such as http://127.0.0.1:2379/readyz");
      return 1;
    }
    String url = arguments.getFirst();
    try {
      var http = (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
      http.setConnectTimeout(TIMEOUT_MS);
      http.setReadTimeout(TIMEOUT_MS);
      http.setInstanceFollowRedirects(false);
      int status = http.getResponseCode();
      if (status / 100 == 2) {
        out.println("healthy");
        return 0;
      }
      try (InputStream body = http.getErrorStream()) {
        String reason = body == null ? "" : new String(body.readNBytes(MAX_BODY_BYTES), UTF_8);
        err.println("unhealthy: " + url + " returned status " + status + ": " + reason.strip());
      }
    } catch (IOException | IllegalArgumentException e) {
      err.println("unhealthy: no response from " + url + ": " + e.getMessage());
    }
    return 1;
  }
}
