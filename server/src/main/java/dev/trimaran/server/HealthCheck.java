package dev.trimaran.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.file.HomePaths;
import dev.trimaran.base.net.HttpRequests;
import dev.trimaran.base.tls.Tls;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code trimaran server --health-check URL}. Container health checks use this command,
 * because the container image does not include curl. Docker reserves exit code 2 in health checks,
 * so even a usage error exits with code 1.
 */
final class HealthCheck {

  static final String FLAG = "--health-check";

  private static final String CA = "--tls-ca";
  private static final String CERT = "--tls-cert";
  private static final String KEY = "--tls-key";
  private static final String SKIP_VERIFY = "--tls-skip-verify";
  private static final Duration TIMEOUT = Duration.ofMillis(5_000);
  private static final int MAX_BODY_BYTES = 4 << 10;

  private HealthCheck() {}

  /**
   * Requests the URL and prints the outcome.
   *
   * @param arguments the arguments after the flag: the URL, and the options for TLS
   * @return 0 if the response has a 2xx status, otherwise 1
   */
  static int run(List<String> arguments, PrintStream out, PrintStream err) {
    if (arguments.isEmpty() || !arguments.getFirst().matches("https?://.+")) {
      err.println("trimaran: " + FLAG + " takes one URL, such as http://127.0.0.1:2379/readyz");
      return 1;
    }
    String url = arguments.getFirst();
    Tls tls;
    try {
      tls = tls(url, options(arguments.subList(1, arguments.size())));
    } catch (IOException | IllegalArgumentException e) {
      err.println("trimaran: " + e.getMessage());
      return 1;
    }
    return check(url, tls, out, err);
  }

  /** Parses options of the forms {@code --name value} and {@code --name=value}. */
  private static Map<String, String> options(List<String> words) {
    Map<String, String> options = new HashMap<>();
    for (Iterator<String> rest = words.iterator(); rest.hasNext(); ) {
      String word = rest.next();
      String[] parts = word.split("=", 2);
      if (word.equals(SKIP_VERIFY)) {
        options.put(word, "");
      } else if (List.of(CA, CERT, KEY).contains(parts[0])
          && (parts.length == 2 || rest.hasNext())) {
        options.put(parts[0], parts.length == 2 ? parts[1] : rest.next());
      } else {
        throw new IllegalArgumentException(
            "%s takes one URL, followed by any of %s FILE, %s FILE, %s FILE and %s, but got '%s'"
                .formatted(FLAG, CA, CERT, KEY, SKIP_VERIFY, word));
      }
    }
    return options;
  }

  /** Returns the TLS for an {@code https://} URL, or null for an {@code http://} URL. */
  private static @Nullable Tls tls(String url, Map<String, String> options) throws IOException {
    if (url.startsWith("http://")) {
      if (!options.isEmpty()) {
        throw new IllegalArgumentException("the options for TLS need a URL with https://");
      }
      return null;
    }
    Tls.Builder builder = Tls.builder();
    String certificate = options.get(CERT);
    String key = options.get(KEY);
    if (certificate != null && key != null) {
      builder.identity(HomePaths.of(certificate), HomePaths.of(key));
    } else if (certificate != null || key != null) {
      throw new IllegalArgumentException("a client certificate needs both " + CERT + " and " + KEY);
    }
    Optional.ofNullable(options.get(CA)).map(HomePaths::of).ifPresent(builder::trust);
    if (options.containsKey(SKIP_VERIFY)) {
      builder.insecureSkipVerify();
    }
    return builder.load();
  }

  private static int check(String url, @Nullable Tls tls, PrintStream out, PrintStream err) {
    try {
      HttpURLConnection http =
          HttpRequests.prepare(URI.create(url), tls == null ? null : tls.context(), TIMEOUT);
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
      Object reason =
          tls != null && e instanceof SSLException ? tls.explainAsClient(e) : e.getMessage();
      err.println("unhealthy: no response from " + url + ": " + reason);
    }
    return 1;
  }
}
