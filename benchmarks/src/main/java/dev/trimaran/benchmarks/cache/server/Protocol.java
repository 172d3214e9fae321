package dev.trimaran.benchmarks.cache.server;

/** The wire protocol of a cache. */
public enum Protocol {
  /** The Redis serialization protocol. */
  RESP("PING\r\n", "+PONG"),
  /** memcached's text protocol. */
  MEMCACHED("version\r\n", "VERSION");

  private final String hello;
  private final String greeting;

  Protocol(String hello, String greeting) {
    this.hello = hello;
    this.greeting = greeting;
  }

  /** Returns a health check request whose reply is a single line. */
  String hello() {
    return hello;
  }

  /** Returns the prefix of the reply to the health check. */
  String greeting() {
    return greeting;
  }
}
