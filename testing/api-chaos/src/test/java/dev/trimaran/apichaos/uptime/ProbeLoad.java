package dev.trimaran.apichaos.uptime;

import dev.trimaran.chaos.process.cluster.Port;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpClient;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/** The requests of monitoring systems, load balancers and the dashboard. */
record ProbeLoad(Target target) implements Workload {
  private static final Map<Port, List<String>> PATHS =
      Map.of(
          Port.CLIENT,
          List.of("/livez", "/readyz", "/health", "/version", "/endpoints", "/metrics"),
          Port.EVENTS,
          List.of(
              "/livez",
              "/readyz",
              "/health/live",
              "/health/ready",
              "/ping",
              "/gossip",
              "/info",
              "/stats",
              "/endpoints",
              "/metrics"),
          Port.DASHBOARD,
          List.of(
              "/",
              "/api/members",
              "/api/node",
              "/api/ring",
              "/api/data/streams",
              "/api/data/keys?prefix=kv/",
              "/api/data/entries?pattern=hash*"));

  @Override
  public void run(long id) throws IOException, InterruptedException {
    // A TCP probe disconnects without a request.
    for (int port : target.ports().values()) {
      new Socket(Target.HOST, port).close();
    }
    boolean isHttp2 = ThreadLocalRandom.current().nextBoolean();
    try (var http =
        new Http(target, isHttp2 ? HttpClient.Version.HTTP_2 : HttpClient.Version.HTTP_1_1)) {
      for (var port : PATHS.entrySet()) {
        for (String path : port.getValue()) {
          http.get(target.port(port.getKey()), path);
        }
      }
      http.get(target.metricsPort(), "/livez");
      http.get(target.metricsPort(), "/readyz");
      http.abandon(target.port(Port.DASHBOARD), "/api/feed");
    }
  }
}
