package dev.trimaran.server.http;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The paths that are served, by exact match.
 *
 * @param routes what answers each path
 * @param guard asked before each answer
 * @param posts answers POST requests, over HTTP/1.1
 */
public record HttpRoutes(Map<String, HttpRoute> routes, HttpGuard guard, HttpPostHandler posts) {

  /** The body of a reply with this status is the new location. */
  static final int MOVED_PERMANENTLY = 301;

  /** Without POST requests. */
  public HttpRoutes(Map<String, HttpRoute> routes, HttpGuard guard) {
    this(routes, guard, HttpPostHandler.NONE);
  }

  /** For everybody. */
  public HttpRoutes(Map<String, HttpRoute> routes) {
    this(routes, HttpGuard.OPEN);
  }

  public HttpRoutes {
    routes = Map.copyOf(routes);
  }

  /** The same for everybody, without POST requests. */
  public HttpRoutes unguarded() {
    return new HttpRoutes(routes);
  }

  CompletionStage<HttpReply> answer(String method, String uri, String authorization) {
    RequestTarget target = RequestTarget.parse(uri);
    String path = target.path();
    String query = target.query();
    HttpRoute route = routes.get(path);
    if (route == null && posts.serves(path)) {
      return CompletableFuture.completedFuture(HttpReply.text(405, "Method Not Allowed\n"));
    }
    if (route == null) {
      String canonical = target.canonicalPath();
      if (routes.containsKey(canonical) || posts.serves(canonical)) { // As Go's servers do.
        return CompletableFuture.completedFuture(
            HttpReply.text(
                MOVED_PERMANENTLY, query.isEmpty() ? canonical : canonical + "?" + query));
      }
      return CompletableFuture.completedFuture(
          HttpReply.text(404, "404 page not found; available paths: " + served() + "\n"));
    }
    if (!method.equals("GET") && !method.equals("HEAD")) {
      return CompletableFuture.completedFuture(HttpReply.text(405, "Method Not Allowed\n"));
    }
    return guard
        .admits(path, authorization)
        .thenCompose(admitted ->
            admitted
                ? route.answer(query)
                : CompletableFuture.completedFuture(
                    HttpReply.text(
                        HttpReply.UNAUTHORIZED,
                        "authentication required: send a user name and password\n")));
  }

  private String served() {
    return String.join(" ", routes.keySet().stream().sorted().toList());
  }
}
