package dev.trimaran.chaos.process.overload;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.resp.RespClient;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/**
 * Requests to the JSON gateway, and connections to all client ports that never send a whole
 * request.
 */
final class HttpLoad implements Load {

  private static final byte[] RANGE = post("kv/range", "{" + span("fill") + "}");
  private static final byte[] PAGE = post("kv/range", "{" + span("fill") + ",'limit':3000}");
  private static final byte[] WATCH =
      post("watch", "{'create_request':{" + span("scratch") + ",'prev_kv':true}}");
  private static final byte[] PUT =
      post(
          "kv/put",
          "{'key':'"
              + base64(KeyValueStore.HOT_KEY)
              + "','value':'"
              + "A".repeat(1_000_000)
              + "'}");

  @Override
  public String name() {
    return "http";
  }

  @Override
  public List<Shape> shapes() {
    return List.of(
        new Shape(
            "ranges",
            burst -> {
              burst.repeat(4, exchange(burst, RANGE));
              burst.repeat(8, exchange(burst, PAGE));
            }),
        new Shape(
            "watchers",
            burst -> {
              burst.repeat(200, exchange(burst, WATCH));
              burst.start(1, 4, exchange(burst, PUT));
            }),
        new Shape("large bodies", burst -> burst.repeat(32, exchange(burst, PUT))),
        new Shape("unfinished requests", HttpLoad::unfinishedRequests),
        new Shape("connections", HttpLoad::connections));
  }

  private static void unfinishedRequests(Burst burst) {
    byte[] set = RespClient.request("SET", "unfinished", "x".repeat(1_000_000));
    burst.hold(100, burst.node().member().clientPort(), Arrays.copyOf(PUT, PUT.length - 10));
    burst.hold(100, burst.node().cacheAddress().getPort(), Arrays.copyOf(set, set.length - 10));
  }

  private static void connections(Burst burst) {
    Node node = burst.node();
    burst.hold(1_500, node.member().clientPort(), "GET /version HTTP/1.1\r\n".getBytes(UTF_8));
    burst.hold(700, node.member().eventPort(), "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(UTF_8));
    burst.hold(1_000, node.cacheAddress().getPort(), "*1\r\n".getBytes(UTF_8));
  }

  @Override
  public void stall(Burst burst) {
    burst.hold(4, burst.node().member().clientPort(), PAGE);
    burst.hold(20, burst.node().member().clientPort(), WATCH);
  }

  private static Burst.Action exchange(Burst burst, byte[] request) {
    return Burst.connected(
        burst.node().member().clientPort(),
        (wire, random) -> {
          wire.send(request);
          int status = wire.httpStatus();
          if (status != 200) {
            throw status == 429
                ? new LimitException("too many requests")
                : new IOException("status " + status);
          }
          if (request == WATCH) {
            burst.countReply(); // A watch never ends.
          }
          wire.drainTo(OutputStream.nullOutputStream());
        });
  }

  private static byte[] post(String path, String body) {
    return "POST /v3/%s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: %s\r\n\r\n%s"
        .formatted(path, body.length(), body.replace('\'', '"'))
        .getBytes(UTF_8);
  }

  private static String span(String directory) {
    return "'key':'%s','range_end':'%s'"
        .formatted(base64(directory + "/"), base64(directory + "0"));
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }
}
