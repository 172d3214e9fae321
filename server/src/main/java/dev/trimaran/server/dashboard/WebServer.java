package dev.trimaran.server.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The dashboard's HTTP server. Static files are public, and the API routes require the password if
 * one is set.
 *
 * <p>Any website that a user visits can make the browser send requests to this server. Cross-origin
 * requests are therefore accepted only from the cluster's own dashboards. If no password is set,
 * the {@code Host} header must also be a loopback address, which prevents DNS rebinding attacks.
 */
final class WebServer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(WebServer.class);
  private static final Pattern LOOPBACK =
      Pattern.compile("(localhost|127(\\.\\d{1,3}){3}|\\[::1\\])(:\\d+)?");
  private static final Pattern STATIC_FILE_PATH = Pattern.compile("/[\\w-]+\\.(html|js|css|svg)");
  private static final Map<String, String> CONTENT_TYPES =
      Map.of(
          "html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

  private final HttpServer server;
  private final DashboardNodes nodes;
  private final Optional<ServerConfig.Secret> password;
  private final Map<String, Route> routes;

  /**
   * Starts the server.
   *
   * @param routes the handlers, keyed by method and path, such as {@code GET /api/feed}
   */
  WebServer(ServerConfig.Dashboard config, DashboardNodes nodes, Map<String, Route> routes)
      throws IOException {
    this.password = config.password();
    this.routes = Map.copyOf(routes);
    this.nodes = nodes;
    // Limit the connections, so that idle clients cannot exhaust the file descriptors. The JDK's
    // server reads its limits from system properties.
    System.getProperties().putIfAbsent("jdk.httpserver.maxConnections", "256");
    System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "30");
    System.getProperties().putIfAbsent("sun.net.httpserver.nodelay", "true");
    try {
      server = HttpServer.create(config.listen().resolve(), 0);
    } catch (IOException e) {
      throw new IOException(
          "cannot listen for the dashboard on %s: %s; choose another address with --dashboard-listen"
              .formatted(config.listen(), e.getMessage()),
          e);
    }
    server.createContext("/", this::serve);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.start();
  }

  int port() {
    return server.getAddress().getPort();
  }

  private void serve(HttpExchange exchange) {
    try (exchange) {
      Headers headers = exchange.getResponseHeaders();
      headers.set("Content-Security-Policy", contentSecurityPolicy());
      headers.set("X-Content-Type-Options", "nosniff");
      headers.set("Cache-Control", "no-store");
      try {
        respond(exchange);
      } catch (RejectedRequestException e) {
        sendJson(exchange, e.status(), Map.of("error", String.valueOf(e.getMessage())));
      } catch (RuntimeException e) {
        LOG.error("a dashboard request failed", e);
        sendJson(exchange, 500, Map.of("error", "internal error; see the log of this node"));
      }
    } catch (IOException | InterruptedException e) {
      LOG.debug("a dashboard request was aborted: {}", e.toString());
    }
  }

  private void respond(HttpExchange exchange)
      throws IOException, InterruptedException, RejectedRequestException {
    checkSite(exchange);
    String method = exchange.getRequestMethod();
    String path = exchange.getRequestURI().getRawPath();
    Route route = routes.get(method + " " + path);
    if (method.equals("OPTIONS")) {
      exchange.sendResponseHeaders(204, -1);
    } else if (route == null) {
      serveFile(exchange, "/".equals(path) ? "/index.html" : String.valueOf(path));
    } else {
      checkPassword(exchange);
      Object result = route.handle(new Request(exchange));
      if (result != null) {
        sendJson(exchange, 200, result);
      }
    }
  }

  private void checkSite(HttpExchange exchange) throws RejectedRequestException {
    String host = String.valueOf(exchange.getRequestHeaders().getFirst("Host"));
    if (password.isEmpty() && !LOOPBACK.matcher(host).matches()) {
      throw new RejectedRequestException(
          403, "a dashboard without a password accepts only requests addressed to localhost");
    }
    String origin = exchange.getRequestHeaders().getFirst("Origin");
    if (origin == null || origin.equals("http://" + host) || origin.equals("https://" + host)) {
      return;
    }
    if (nodes.addresses().values().stream().noneMatch(node -> isOriginOf(origin, node))) {
      throw new RejectedRequestException(
          403, "cross-origin requests from other sites are not allowed");
    }
    exchange.getResponseHeaders().set("Access-Control-Allow-Origin", origin);
    exchange.getResponseHeaders().set("Access-Control-Allow-Headers", "Authorization");
  }

  private static boolean isOriginOf(String origin, HostPort node) {
    return origin.equals(node.url())
        || (node.isLoopback() && origin.equals("http://localhost:" + node.port()));
  }

  private String contentSecurityPolicy() {
    return "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; base-uri 'none';"
        + " form-action 'none'; frame-ancestors 'none'; connect-src 'self' "
        + nodes.addresses().values().stream().map(HostPort::url).collect(Collectors.joining(" "));
  }

  private void checkPassword(HttpExchange exchange) throws RejectedRequestException {
    String given = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
    if (password.isPresent()
        && !MessageDigest.isEqual(
            given.getBytes(UTF_8), authorizationHeader(password.get()).getBytes(UTF_8))) {
      throw new RejectedRequestException(401, "this dashboard requires a password");
    }
  }

  /**
   * Returns the {@code Authorization} header for a password, as {@code curl -u :PASSWORD} sends it.
   */
  static String authorizationHeader(ServerConfig.Secret password) {
    return "Basic " + Base64.getEncoder().encodeToString((":" + password.value()).getBytes(UTF_8));
  }

  private static void serveFile(HttpExchange exchange, String path)
      throws IOException, RejectedRequestException {
    Matcher name = STATIC_FILE_PATH.matcher(path);
    try (InputStream in =
        name.matches() ? WebServer.class.getResourceAsStream("page" + path) : null) {
      if (in == null || !exchange.getRequestMethod().equals("GET")) {
        throw new RejectedRequestException(404, "not found on this node");
      }
      String type = CONTENT_TYPES.get(name.group(1)) + "; charset=utf-8";
      Request.respond(exchange, 200, type, in.readAllBytes());
    }
  }

  private static void sendJson(HttpExchange exchange, int status, Object body) throws IOException {
    Request.respond(exchange, status, "application/json", Request.JSON.writeValueAsBytes(body));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
