package dev.trimaran.apichaos.uptime;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** New HTTP connections to the ports of a node. A body is JSON with single quotes. */
final class Http implements AutoCloseable {
  private static final String BASIC =
      "Basic " + Base64.getEncoder().encodeToString(("admin:" + Target.PASSWORD).getBytes(UTF_8));

  private static final int TIMEOUT_SECONDS = 10;

  private final Target target;
  private final HttpClient client;
  private String token = "";

  Http(Target target, HttpClient.Version version) {
    this.target = target;
    var builder = HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY);
    if (target.isSecure()) {
      builder.sslContext(target.tls().orElseThrow().loaded().context()).version(version);
    } else {
      builder.version(HttpClient.Version.HTTP_1_1);
    }
    client = builder.build();
  }

  Http(Target target) {
    this(target, HttpClient.Version.HTTP_1_1);
  }

  static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  String get(int port, String path) throws IOException, InterruptedException {
    return text(request(port, path).header("Authorization", BASIC).build());
  }

  /** Returns the sum of a metric over its labels. */
  double metric(String name) throws IOException, InterruptedException {
    return get(target.metricsPort(), "/metrics")
        .lines()
        .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  /** Calls the JSON gateway of the key-value store. */
  JsonNode call(String method, String body) throws IOException, InterruptedException {
    return JsonMapper.shared().readTree(text(gateway(method, body)));
  }

  /** Starts a streaming call of the gateway, and disconnects after its first byte. */
  void abandonCall(String method, String body) throws IOException, InterruptedException {
    abandon(gateway(method, body));
  }

  void abandon(int port, String path) throws IOException, InterruptedException {
    abandon(request(port, path).header("Authorization", BASIC).build());
  }

  private void abandon(HttpRequest request) throws IOException, InterruptedException {
    var response = client.send(request, HttpResponse.BodyHandlers.ofInputStream());
    try (InputStream body = response.body()) {
      if (response.statusCode() != 200 || body.read() < 0) {
        throw new IOException("the stream has not started: " + response);
      }
    }
  }

  private HttpRequest gateway(String method, String body) throws IOException, InterruptedException {
    if (target.isSecure() && token.isEmpty()) {
      String login = "{'name':'root','password':'%s'}".formatted(Target.PASSWORD);
      String response = text(post("auth/authenticate", login).build());
      token = JsonMapper.shared().readTree(response).get("token").asString();
    }
    HttpRequest.Builder request = post(method, body);
    return (token.isEmpty() ? request : request.header("Authorization", token)).build();
  }

  private HttpRequest.Builder post(String method, String body) {
    return request(target.port(Port.CLIENT), "/v3/" + method)
        .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
  }

  private HttpRequest.Builder request(int port, String path) {
    String scheme = target.isSecure() ? "https://" : "http://";
    return HttpRequest.newBuilder(URI.create(scheme + Target.HOST + ":" + port + path))
        .timeout(Await.TIMEOUT);
  }

  private String text(HttpRequest request) throws IOException, InterruptedException {
    try {
      // A request's own timeout ends with the headers of its response.
      var response =
          client
              .sendAsync(request, HttpResponse.BodyHandlers.ofString())
              .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      if (response.statusCode() >= 300) {
        throw new IOException(response + ": " + response.body());
      }
      return response.body();
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException(request + " over " + client.version() + " has failed: " + e, e);
    }
  }

  @Override
  public void close() {
    client.shutdownNow();
    client.close();
  }
}
