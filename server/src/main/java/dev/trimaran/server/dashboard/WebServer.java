package dev.trimaran.server.dashboard;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.events.node.model.ReadMeter;
import dev.trimaran.server.admission.Admission;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.http.BlockingExchange;
import dev.trimaran.server.http.HttpLimits;
import dev.trimaran.server.http.HttpPort;
import dev.trimaran.server.http.PortTls;
import java.io.IOException;
import java.io.InputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.exc.JacksonIOException;

/**
 * The dashboard's HTTP server. Static files and the manual are public, and the API routes require
 * the password if one is set.
 *
 * <p>Any website that a user visits can make the browser send requests to this server. Cross-origin
 * requests are therefore accepted only from the cluster's own dashboards. If no password is set, a
 * request without a client certificate must also have a loopback address as its {@code Host}
 * header, which prevents DNS rebinding attacks.
 */
final class WebServer implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(WebServer.class);
  private static final Pattern LOOPBACK =
      Pattern.compile("(localhost|127(\\.\\d{1,3}){3}|\\[::1\\])(:\\d+)?");
  private static final Pattern STATIC_FILE_PATH = Pattern.compile("/[\\w-]+\\.(html|js|css|svg)");
  private static final Map<String, String> CONTENT_TYPES =
      Map.of(
          "html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

  /**
   * The maximum number of connections, so that idle clients cannot exhaust the file descriptors.
   */
  private static final int MAX_CONNECTIONS = 256;

  private static final HttpLimits LIMITS =
      new HttpLimits(
          Duration.ofSeconds(10),
          Duration.ofSeconds(30),
          256 << 10,
          64 << 10,
          Request.MAX_BODY_BYTES);

  /** The heap of a request with a short response. Half of it is for buffers. */
  private static final int REQUEST_BYTES = 64 << 10;

  /** Only this much of an essential request may come from the node's reserve. */
  private static final int MAX_ESSENTIAL_BYTES = 512 << 10;

  private static final int MAX_ERROR_CHARS = 2_000;

  private final MemoryPool pool;
  private final HttpPort server;
  private final PortTls tls;
  private final DashboardNodes nodes;
  private final Optional<ServerConfig.Secret> password;
  private final Map<String, Route> routes;

  /**
   * Starts the server.
   *
   * @param routes the handlers, keyed by method and path, such as {@code GET /api/feed}
   */
  WebServer(
      ServerConfig.Dashboard config,
      PortTls tls,
      DashboardNodes nodes,
      Map<String, Route> routes,
      MemoryAccount memory)
      throws IOException {
    Checks.argument(
        RouteTable.all().containsAll(routes.keySet()), "RouteTable must list all routes");
    this.pool = memory.pool(Purpose.HTTP);
    this.password = config.password();
    this.routes = Map.copyOf(routes);
    this.nodes = nodes;
    this.tls = tls;
    try {
      server =
          HttpPort.openBlocking(
              config.listen().resolve(),
              tls,
              LIMITS,
              new Admission(memory, MAX_CONNECTIONS),
              this::serve);
    } catch (IOException e) {
      throw new IOException(
          "cannot listen for the dashboard on %s: %s; choose another address with --dashboard-listen"
              .formatted(config.listen(), e.getMessage()),
          e);
    }
  }

  int port() {
    return server.address().getPort();
  }

  private void serve(BlockingExchange exchange) throws IOException, InterruptedException {
    exchange.setHeader("Content-Security-Policy", contentSecurityPolicy(exchange.isEncrypted()));
    exchange.setHeader("X-Content-Type-Options", "nosniff");
    exchange.setHeader("Cache-Control", "no-store");
    try {
      respondWithMeter(exchange);
    } catch (ReadMeter.Exhausted e) {
      sendError(exchange, 429, "the dashboard cannot answer this request: " + pool.describeLimit());
    } catch (RejectedRequestException e) {
      sendError(exchange, e.status(), String.valueOf(e.getMessage()));
    } catch (JacksonIOException e) {
      throw e.getCause();
    } catch (IOException | InterruptedException e) {
      throw e;
    } catch (Exception e) {
      if (exchange.hasLostConnection()) {
        // Jackson wraps the failed write in other exceptions, depending on where it occurs.
        throw new IOException("the connection is closed", e);
      }
      LOG.error("a dashboard request failed", e);
      sendError(exchange, 500, "internal error; see the log of this node");
    }
  }

  /**
   * The event store counts its reads on the thread's meter, and the routes do the same for keys,
   * cache replies and text. A route that writes fits into the initial reservation, so it is never
   * rejected after its write.
   */
  private void respondWithMeter(BlockingExchange exchange) throws Exception {
    boolean isEssential = RouteTable.ESSENTIAL.contains(exchange.method() + " " + exchange.path());
    Reservation memory = pool.newReservation();
    LongPredicate grow =
        bytes ->
            isEssential && memory.bytes() + bytes <= MAX_ESSENTIAL_BYTES
                ? memory.tryReserveEssential(bytes)
                : memory.tryReserve(bytes);
    try (memory) {
      ReadMeter.scope(0, grow)
          .call(() -> {
            ReadMeter.reserve(REQUEST_BYTES);
            ReadMeter.release(REQUEST_BYTES / 2);
            respond(exchange, memory);
            return null;
          });
    }
  }

  private void respond(BlockingExchange exchange, Reservation memory)
      throws IOException, InterruptedException, RejectedRequestException {
    checkSite(exchange);
    String method = exchange.method();
    String path = exchange.path();
    Route route = routes.get(method + " " + path);
    if (method.equals("OPTIONS")) {
      exchange.respond(204, "text/plain", new byte[0]);
    } else if (method.equals("GET") && (path + "/").startsWith(Manual.PREFIX)) {
      serveManual(exchange, path);
    } else if (route == null) {
      serveFile(exchange, "/".equals(path) ? "/index.html" : path);
    } else {
      checkPassword(exchange);
      ReadMeter.reserve(Request.inputBytes(exchange) + REQUEST_BYTES / 4);
      ReadMeter.release(REQUEST_BYTES / 4); // This leaves room for the replies to a write.
      var request = new Request(exchange);
      // The store takes the memory for a write from the same limit.
      memory.release(request.parserBytes());
      Object result = route.handle(request);
      if (result != null) {
        int status = result instanceof Conflict ? 409 : 200;
        Request.JSON.writeValue(exchange.stream(status, "application/json"), result);
      }
    }
  }

  private void checkSite(BlockingExchange exchange) throws RejectedRequestException {
    String host = String.valueOf(exchange.header("Host"));
    if (password.isEmpty()
        && !exchange.hasClientCertificate()
        && !LOOPBACK.matcher(host).matches()) {
      throw new RejectedRequestException(
          403, "a dashboard without a password accepts only requests addressed to localhost");
    }
    String origin = exchange.header("Origin");
    if (origin == null || isOriginOf(origin, host)) {
      return;
    }
    if (nodes.addresses().values().stream().noneMatch(node -> isOriginOf(origin, node))) {
      throw new RejectedRequestException(
          403, "cross-origin requests from other sites are not allowed");
    }
    exchange.setHeader("Access-Control-Allow-Origin", origin);
    exchange.setHeader("Access-Control-Allow-Headers", "Authorization");
  }

  private boolean isOriginOf(String origin, HostPort node) {
    return isOriginOf(origin, node.toString())
        || (node.isLoopback() && isOriginOf(origin, "localhost:" + node.port()));
  }

  /**
   * A port that requires TLS does not trust a page that was loaded without TLS. An attacker on the
   * network could have replaced that page, and the browser would add the user's client certificate
   * to the page's requests.
   */
  private boolean isOriginOf(String origin, String authority) {
    return origin.equals("https://" + authority)
        || (tls.acceptsClearText() && origin.equals("http://" + authority));
  }

  /**
   * Returns the URL under which a browser reaches a node. An address without a scheme gets that of
   * the page, because a browser does not let a page that was loaded with TLS connect without TLS.
   */
  static String url(HostPort node, boolean isEncrypted) {
    return node.scheme() != HostPort.Scheme.NONE
        ? node.url()
        : (isEncrypted ? "https://" : "http://") + node;
  }

  private String contentSecurityPolicy(boolean isEncrypted) {
    return "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; base-uri 'none';"
        + " form-action 'none'; frame-ancestors 'none'; connect-src 'self' "
        + nodes.addresses().values().stream()
            .map(node -> url(node, isEncrypted))
            .collect(Collectors.joining(" "));
  }

  private void checkPassword(BlockingExchange exchange) throws RejectedRequestException {
    if (password.isEmpty()) {
      return;
    }
    byte[] given = passwordIn(String.valueOf(exchange.header("Authorization")));
    if (given.length == 0
        || !MessageDigest.isEqual(given, password.get().value().strip().getBytes(UTF_8))) {
      throw new RejectedRequestException(401, "this dashboard requires a password");
    }
  }

  /**
   * Returns the password in a header of basic authentication. Any user name is accepted, and white
   * space around the password is ignored, as it is in the password file.
   */
  private static byte[] passwordIn(String header) throws RejectedRequestException {
    String[] words = header.split(" +", 2);
    if (words.length < 2 || !words[0].equalsIgnoreCase("Basic")) {
      return new byte[0];
    }
    try {
      String[] login = new String(Base64.getDecoder().decode(words[1]), UTF_8).split(":", 2);
      return login.length < 2 ? new byte[0] : login[1].strip().getBytes(UTF_8);
    } catch (IllegalArgumentException e) {
      throw new RejectedRequestException(401, "the Authorization header is not valid base64");
    }
  }

  /**
   * Returns the {@code Authorization} header for a password, as {@code curl -u :PASSWORD} sends it.
   */
  static String authorizationHeader(ServerConfig.Secret password) {
    return "Basic " + Base64.getEncoder().encodeToString((":" + password.value()).getBytes(UTF_8));
  }

  private static void serveManual(BlockingExchange exchange, String path)
      throws IOException, RejectedRequestException {
    if (!path.startsWith(Manual.PREFIX)) {
      exchange.setHeader("Location", Manual.PREFIX);
      exchange.respond(301, "text/plain", new byte[0]);
      return;
    }
    String content = Manual.render(path.substring(Manual.PREFIX.length())).orElse(null);
    if (content == null) {
      sendNotFound(exchange);
      return;
    }
    String type = "text/html";
    if (path.endsWith(".svg")) {
      type = "image/svg+xml";
      exchange.setHeader(
          "Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'");
    }
    exchange.stream(type + "; charset=utf-8").write(content.getBytes(UTF_8));
  }

  private static void serveFile(BlockingExchange exchange, String path)
      throws IOException, RejectedRequestException {
    Matcher name = STATIC_FILE_PATH.matcher(path);
    try (InputStream in =
        name.matches() ? WebServer.class.getResourceAsStream("page" + path) : null) {
      if (in == null || !exchange.method().equals("GET")) {
        sendNotFound(exchange);
        return;
      }
      String type = CONTENT_TYPES.get(name.group(1)) + "; charset=utf-8";
      in.transferTo(exchange.stream(type));
    }
  }

  private static void sendNotFound(BlockingExchange exchange)
      throws IOException, RejectedRequestException {
    if (exchange.path().startsWith("/api/")) {
      throw new RejectedRequestException(
          404, "this node does not run the system that has this data");
    }
    exchange.respond(404, "text/html; charset=utf-8", Manual.NOT_FOUND.getBytes(UTF_8));
  }

  /** An error may quote the request, so it is shortened. */
  private static void sendError(BlockingExchange exchange, int status, String message)
      throws IOException {
    String error = message.substring(0, Math.min(message.length(), MAX_ERROR_CHARS));
    exchange.respond(
        status, "application/json", Request.JSON.writeValueAsBytes(Map.of("error", error)));
  }

  @Override
  public void close() {
    server.close();
  }
}
