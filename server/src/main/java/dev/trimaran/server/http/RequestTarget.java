package dev.trimaran.server.http;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;

/**
 * The target of an HTTP request (RFC 9112 section 3.2).
 *
 * @param path the path, with percent-escapes decoded
 * @param query the query string as it was sent, without the question mark
 */
record RequestTarget(String path, String query) {

  /**
   * Matches the start of an absolute URL. Clients that are configured to use a proxy send an
   * absolute URL instead of a path.
   */
  private static final Pattern SCHEME_AND_HOST = Pattern.compile("^(?i)https?://[^/?]*");

  static RequestTarget parse(String uri) {
    var parts = new QueryStringDecoder(SCHEME_AND_HOST.matcher(uri).replaceFirst(""));
    try {
      return new RequestTarget(parts.path(), parts.rawQuery());
    } catch (IllegalArgumentException malformedEscape) {
      return new RequestTarget(parts.rawPath(), parts.rawQuery()); // Matches no route.
    }
  }

  /** Returns the path without repeated slashes and without {@code .} and {@code ..} segments. */
  String canonicalPath() {
    Deque<String> segments = new ArrayDeque<>();
    for (String segment : path.split("/", -1)) {
      if (segment.equals("..")) {
        segments.pollLast();
      } else if (!segment.isEmpty() && !segment.equals(".")) {
        segments.addLast(segment);
      }
    }
    return "/" + String.join("/", segments) + (path.endsWith("/") ? "/" : "");
  }
}
