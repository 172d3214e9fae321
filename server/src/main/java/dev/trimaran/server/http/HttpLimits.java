package dev.trimaran.server.http;

import java.time.Duration;

/**
 * Limits on the resources that a client can use before its request is handled.
 *
 * @param firstBytes how long a new connection may stay silent before it is closed
 * @param idle how long an HTTP/1.1 connection may be idle before it is closed
 * @param lineBytes the maximum length of the request line; a longer line gets status 414
 * @param headerBytes the maximum total size of the headers; larger headers get status 431
 * @param bodyBytes the maximum size of the body; a larger body gets status 413
 */
public record HttpLimits(
    Duration firstBytes, Duration idle, int lineBytes, int headerBytes, int bodyBytes) {

  /** Returns a copy with a different idle timeout. */
  public HttpLimits withIdle(Duration timeout) {
    return new HttpLimits(firstBytes, timeout, lineBytes, headerBytes, bodyBytes);
  }

  /** Returns a copy with a different maximum body size. */
  public HttpLimits withMaxBodyBytes(int bytes) {
    return new HttpLimits(firstBytes, idle, lineBytes, headerBytes, bytes);
  }

  public static final HttpLimits DEFAULT =
      new HttpLimits(Duration.ofSeconds(10), Duration.ofSeconds(75), 8 << 10, 16 << 10, 64 << 10);
}
