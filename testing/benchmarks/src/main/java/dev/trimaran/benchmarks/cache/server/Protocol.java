package dev.trimaran.benchmarks.cache.server;

/** The wire protocol of a cache. */
public enum Protocol {
  /** The Redis serialization protocol. */
  RESP("PING\r\n", "+PONG"),
  /** memcached's text protocol. */
  MEMCACHED("version\r\n", "VERSION");

  private final String probeRequest;
  private final String probeReply;

  Protocol(String probeRequest, String probeReply) {
    this.probeRequest = probeRequest;
    this.probeReply = probeReply;
  }

  /** Returns a health check request whose reply is a single line. */
  String probeRequest() {
    return probeRequest;
  }

  /** Returns the prefix of the reply to the health check. */
  String probeReply() {
    return probeReply;
  }
}
