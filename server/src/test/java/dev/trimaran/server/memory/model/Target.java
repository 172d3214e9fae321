package dev.trimaran.server.memory.model;

/** The loopback ports of the node that the recipes are sent to. */
public record Target(int kv, int events, int cache, int cacheCluster, int dashboard, int metrics) {

  public static final String HOST = "127.0.0.1";

  /** A target for books that only list their operations. */
  public static final Target NONE = new Target(1, 1, 1, 1, 1, 1);

  public static String address(int port) {
    return HOST + ":" + port;
  }
}
