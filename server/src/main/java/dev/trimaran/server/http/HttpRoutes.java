package dev.trimaran.server.http;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The HTTP routes of a TCP port, matched by exact path.
 *
 * @param routes the handler for each path
 * @param guard authorizes each request
 * @param posts handles POST requests that are not gRPC calls
 */
public record HttpRoutes(Map<String, HttpRoute> routes, HttpGuard guard, HttpPostHandler posts) {

  /**
   * The status code for a redirect. The body of an {@link HttpReply} with this status is used as
   * the {@code Location} header.
   */
  static final int MOVED_PERMANENTLY = 301;

  /** Creates routes that accept no POST requests. */
  public HttpRoutes(Map<String, HttpRoute> routes, HttpGuard guard) {
    this(routes, guard, HttpPostHandler.NONE);
  }

  /** Creates routes that require no authorization and accept no POST requests. */
  public HttpRoutes(Map<String, HttpRoute> routes) {
    this(routes, HttpGuard.OPEN);
  }

  public HttpRoutes {
    routes = Map.copyOf(routes);
  }

  /**
   * Returns a copy that serves the same paths, but does not check authorization or accept POST
   * requests.
   */
  public HttpRoutes unguarded() {
    return new HttpRoutes(routes);
  }

  CompletionStage<HttpReply> handle(String method, String uri, String authorization) {
    RequestTarget target = RequestTarget.parse(uri);
    String path = target.path();
    String query = target.query();
    HttpRoute route = routes.get(path);
    if (route == null && posts.serves(path)) {
      return CompletableFuture.completedFuture(HttpReply.text(405, "Method Not Allowed\n"));
    }
    if (route == null) {
      String canonical = target.canonicalPath();
      // Redirect to the canonical path, as Go's HTTP servers do.
      if (routes.containsKey(canonical) || posts.serves(canonical)) {
        return CompletableFuture.completedFuture(
            HttpReply.text(
                MOVED_PERMANENTLY, query.isEmpty() ? canonical : canonical + "?" + query));
      }
      return CompletableFuture.completedFuture(
          HttpReply.text(404, "404 page not found; available paths: " + listPaths() + "\n"));
    }
    if (!method.equals("GET") && !method.equals("HEAD")) {
      return CompletableFuture.completedFuture(HttpReply.text(405, "Method Not Allowed\n"));
    }
    return guard
        .admits(path, authorization)
        .thenCompose(admitted ->
            admitted
                ? route.handle(query)
                : CompletableFuture.completedFuture(
                    HttpReply.text(
                        HttpReply.UNAUTHORIZED,
                        "authentication required: send a user name and password\n")));
  }

  private String listPaths() {
    return String.join(" ", routes.keySet().stream().sorted().toList());
  }
}
