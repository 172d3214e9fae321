package dev.trimaran.server.memory.ports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import dev.trimaran.raft.client.frame.Frames;
import dev.trimaran.raft.client.members.MembersGrpc;
import dev.trimaran.server.admission.RawClient;
import dev.trimaran.server.admission.RawHttp2;
import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.RecipeBook;
import dev.trimaran.server.memory.model.Target;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.health.v1.HealthGrpc;
import java.io.EOFException;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The transports, the plain HTTP routes, and the gRPC services that belong to no store. */
public final class PortsBook implements RecipeBook {
  private static final String RANGE = "etcdserverpb.KV/Range";
  private static final String TXN = "etcdserverpb.KV/Txn";
  private static final String APPEND = "trimaran.events.v1.EventLog/AppendEvents";
  private static final String HEALTH_WATCH = "grpc.health.v1.Health/Watch";
  private static final String LIST = "trimaran.members.Members/List";
  private static final int KV_BYTES = 2_000_000;
  private static final int EVENT_BYTES = 33_000_000;
  private static final byte[] EMPTY = RawHttp2.message(new byte[0]);
  private static final byte[] SMALL_RANGE = field(1, 1);

  /** Only a running node can list its routes, so a recipe checks this list against that node. */
  private static final List<String> PATHS =
      List.of(
          "/",
          "/endpoints",
          "/gossip",
          "/health",
          "/health/live",
          "/health/ready",
          "/info",
          "/livez",
          "/metrics",
          "/ping",
          "/readyz",
          "/stats",
          "/version",
          "/web/index.html");

  private final Target target;
  private final Queue<AutoCloseable> opened = new ConcurrentLinkedQueue<>();

  /** The large requests of the current recipe, which its clients share. */
  private final Map<Integer, byte[]> shared = new ConcurrentHashMap<>();

  public PortsBook(Target target) {
    this.target = target;
  }

  private static Stream<String> methods() {
    return Stream.of(MembersGrpc.getServiceDescriptor(), HealthGrpc.getServiceDescriptor())
        .flatMap(service -> service.getMethods().stream())
        .map(MethodDescriptor::getFullMethodName);
  }

  @Override
  public Set<String> operations() {
    Set<String> all = new TreeSet<>();
    PATHS.forEach(path -> all.add("http " + path));
    methods().forEach(method -> all.addAll(List.of("grpc " + method, "plain " + method)));
    for (Field constant : Frames.class.getFields()) {
      if (constant.getType() == byte.class) {
        all.add("frame " + constant.getName());
      }
    }
    return all;
  }

  @Override
  public Map<String, String> bounded() {
    String reason = "only the server sends it; from a client, its header closes the connection";
    return Map.of("frame MESSAGE", reason, "frame END", reason, "frame GOAWAY", reason);
  }

  @Override
  public List<Recipe> recipes() {
    List<Recipe> all = new ArrayList<>();
    methods()
        .filter(method -> !method.equals(HEALTH_WATCH))
        .forEach(method ->
            all.add(
                Recipe.of(
                        "long names for " + method,
                        client -> longNames(method),
                        "grpc " + method,
                        "plain " + method)
                    .withClients(8)));
    all.add(
        Recipe.of(
                "every route",
                client -> everyRoute(),
                PATHS.stream().map(path -> "http " + path).toArray(String[]::new))
            .withClients(4));
    all.add(Recipe.of("unread metrics", client -> unreadMetrics(), "http /metrics").withClients(2));
    all.add(Recipe.of("idle connections", client -> idleConnections()).withClients(1));
    all.add(
        Recipe.of("open gRPC calls", client -> openCalls(), "grpc " + HEALTH_WATCH).withClients(8));
    all.add(
        Recipe.of(
                "open plain calls",
                client -> openPlainCalls(),
                "plain " + HEALTH_WATCH,
                "frame CANCEL")
            .withClients(8));
    addUnfinishedRequests(all);
    all.add(
        Recipe.of(
                "unread pings",
                client ->
                    flood(
                        1,
                        () ->
                            Bytes.concat(
                                Frames.GREETING.getBytes(UTF_8),
                                RawClient.repeat(Frames.empty(Frames.PING, 0), 1_000_000))),
                "frame PING")
            .withClients(4));
    all.add(Recipe.of("largest messages", client -> largestMessages()).withClients(48));
    all.add(
        Recipe.of("empty etcd fields", client -> emptyFields(target.kv(), TXN, KV_BYTES))
            .withClients(8));
    all.add(
        Recipe.of(
                "empty event fields",
                client -> emptyFields(target.events(), APPEND, EVENT_BYTES / 2))
            .withClients(4));
    return all.stream().map(recipe -> recipe.after(this::probeAndDisconnect)).toList();
  }

  private void addUnfinishedRequests(List<Recipe> all) {
    all.add(
        Recipe.of(
            "unfinished etcd messages", client -> unfinished(target.kv(), TXN, KV_BYTES, 12)));
    all.add(
        Recipe.of(
            "unfinished event messages",
            client -> unfinished(target.events(), APPEND, EVENT_BYTES, 1)));
    all.add(Recipe.of("unfinished HTTP/2 bodies", client -> unfinishedPosts()));
    all.add(
        Recipe.of(
            "unfinished plain calls",
            client ->
                flood(
                    12,
                    () ->
                        Bytes.concat(
                            Frames.GREETING.getBytes(UTF_8),
                            Arrays.copyOf(Frames.call(1, TXN, "", new byte[KV_BYTES]), KV_BYTES))),
            "frame CALL"));
    all.add(
        Recipe.of(
            "unfinished HTTP/1.1 bodies",
            client ->
                flood(
                    6,
                    () ->
                        ("POST /v3/kv/range HTTP/1.1\r\nContent-Length: 4000000\r\n\r\n"
                                + " ".repeat(3_999_999))
                            .getBytes(UTF_8))));
    all.add(
        Recipe.of(
            "unfinished headers",
            client ->
                flood(40, () -> ("GET / HTTP/1.1\r\n" + "a:b\r\n".repeat(5_000)).getBytes(UTF_8))));
  }

  private <T extends AutoCloseable> T keep(T connection) {
    opened.add(connection);
    return connection;
  }

  private void probeAndDisconnect() throws IOException {
    for (int port : List.of(target.kv(), target.events(), target.metrics())) {
      assertThat(RawClient.get(port, "/livez")).startsWith("HTTP/1.1 20");
    }
    assertThat(RawClient.get(target.metrics(), "/metrics")).startsWith("HTTP/1.1 200");
    close();
  }

  /** Returns a message with one field that consists of commas. */
  private static byte[] field(int number, int bytes) {
    byte[] message = BytesValue.of(ByteString.copyFromUtf8(",".repeat(bytes))).toByteArray();
    message[0] = (byte) (number << 3 | 2);
    return message;
  }

  private void longNames(String method) throws IOException {
    Set<Code> expected = EnumSet.of(Code.RESOURCE_EXHAUSTED, Code.NOT_FOUND, Code.INVALID_ARGUMENT);
    if (method.equals(LIST)) {
      expected.add(Code.OK);
    }
    boolean isOnBothPorts = method.startsWith(MembersGrpc.SERVICE_NAME);
    int bytes = isOnBothPorts ? EVENT_BYTES : KV_BYTES;
    byte[] request = shared.computeIfAbsent(0, _ -> RawHttp2.message(field(1, bytes)));
    assertThat(
            keep(new RawHttp2(isOnBothPorts ? target.events() : target.kv()))
                .call(method, request)
                .getCode())
        .isIn(expected);
    RawClient frames = keep(RawClient.withFrames(target.kv()));
    for (int length : List.of(65_000, KV_BYTES)) {
      frames.send(Frames.call(1, method, "", field(1, length)));
      assertThat(frames.readStatus()).isIn(expected);
    }
  }

  private void everyRoute() throws IOException {
    Set<String> served = new TreeSet<>();
    for (int port : List.of(target.kv(), target.events(), target.metrics())) {
      for (String path :
          RawClient.get(port, "/unknown").split("available paths: ", 2)[1].strip().split(" ", -1)) {
        assertThat(RawClient.get(port, path + "?" + "a&".repeat(4_000)))
            .as(path)
            .startsWith("HTTP/1.1 20");
        served.add(path.replaceFirst("^(/livez|/readyz)/.*", "$1"));
      }
    }
    assertThat(served).containsExactlyElementsOf(PATHS);
  }

  private void unreadMetrics() throws IOException {
    RawHttp2 client = keep(new RawHttp2(target.kv()));
    for (int i = 0; i < 500; i++) {
      client.open("GET", "/metrics", "text/plain");
    }
    client.sync();
  }

  private void idleConnections() throws IOException {
    try {
      while (opened.size() < 5_000) {
        keep(new RawHttp2(target.kv()));
      }
    } catch (EOFException | SocketException limitReached) {
      assertThat(opened.size()).isGreaterThan(200);
    }
    for (int i = 0; i < 100; i++) {
      keep(new RawClient(target.metrics()));
    }
    assertThat(keep(new RawHttp2(target.events())).call(LIST, EMPTY).getCode()).isEqualTo(Code.OK);
  }

  private void openCalls() throws IOException {
    RawHttp2 client = keep(new RawHttp2(target.kv()));
    for (int i = 1; i <= 20_000 && client.ends.isEmpty(); i++) {
      client.finish(client.open(HEALTH_WATCH), EMPTY, 0);
      if (i % 100 == 0) {
        client.sync();
      }
    }
    assertThat(client.ends.values())
        .anyMatch(status -> status.getCode() == Code.RESOURCE_EXHAUSTED);
    checkSmallRequest();
  }

  private void openPlainCalls() throws IOException {
    RawClient client = keep(RawClient.withFrames(target.kv()));
    boolean isRejected = false;
    for (int first = 0; first < 50_000 && !isRejected; first += 100) {
      client.send(
          Bytes.concat(
              IntStream.range(first, first + 100)
                  .mapToObj(id -> Frames.call(id, HEALTH_WATCH, "", new byte[0]))
                  .toArray(byte[][]::new)));
      for (int i = 0; i < 100; i++) {
        isRejected |= client.readFrame().type() == Frames.END;
      }
    }
    client.send(Frames.empty(Frames.CANCEL, 0));
    assertThat(client.readStatus()).isEqualTo(Code.CANCELLED);
  }

  private void unfinished(int port, String method, int bytes, int calls) throws IOException {
    byte[] request = shared.computeIfAbsent(0, _ -> RawHttp2.message(new byte[bytes]));
    RawHttp2 client = keep(new RawHttp2(port));
    for (int i = 0; i < calls; i++) {
      client.offer(client.open(method), request, 0, bytes);
    }
    assertThat(client.ends.values()).noneMatch(status -> status.getCode() == Code.UNIMPLEMENTED);
    checkSmallRequest();
  }

  private void unfinishedPosts() throws IOException {
    byte[] body = shared.computeIfAbsent(0, _ -> new byte[2 * KV_BYTES]);
    RawHttp2 client = keep(new RawHttp2(target.kv()));
    for (int i = 0; i < 4; i++) {
      client.offer(client.open("POST", "/v3/kv/range", "application/json"), body, 0, body.length);
    }
    checkSmallRequest();
  }

  /**
   * Sends the same bytes on many connections, as far as the node reads them within a short time.
   */
  private void flood(int connections, Supplier<byte[]> input) throws IOException {
    byte[] bytes = shared.computeIfAbsent(0, _ -> input.get());
    var sent = new CompletableFuture<?>[connections];
    for (int i = 0; i < connections; i++) {
      sent[i] = keep(new RawClient(target.kv())).offer(bytes);
    }
    CompletableFuture.allOf(sent).completeOnTimeout(null, 700, TimeUnit.MILLISECONDS).join();
  }

  /** The padding is an unknown field, so the store only has to check the size. */
  private void largestMessages() throws IOException {
    byte[] request = shared.computeIfAbsent(0, _ -> Bytes.concat(SMALL_RANGE, field(15, KV_BYTES)));
    RawClient frames = keep(RawClient.withFrames(target.kv()));
    frames.send(shared.computeIfAbsent(1, _ -> Frames.call(1, RANGE, "", request)));
    Status status =
        keep(new RawHttp2(target.kv()))
            .call(RANGE, shared.computeIfAbsent(2, _ -> RawHttp2.message(request)));
    assertThat(List.of(status.getCode(), frames.readStatus()))
        .isSubsetOf(Code.OK, Code.RESOURCE_EXHAUSTED);
  }

  private void emptyFields(int port, String method, int bytes) throws IOException {
    byte[] request =
        shared.computeIfAbsent(0, _ -> RawClient.repeat(new byte[] {10, 0}, bytes / 2));
    RawHttp2 client = keep(new RawHttp2(port));
    for (byte[] message : List.of(RawHttp2.message(request), RawHttp2.compressed(request))) {
      assertThat(client.call(method, message).getCode())
          .isIn(Code.RESOURCE_EXHAUSTED, Code.UNAVAILABLE, Code.INVALID_ARGUMENT);
    }
  }

  @Override
  public void checkSmallRequest() throws IOException {
    try (var client = new RawHttp2(target.kv())) {
      assertThat(client.call(RANGE, RawHttp2.message(SMALL_RANGE)).getCode()).isEqualTo(Code.OK);
    }
  }

  @Override
  public void close() {
    shared.clear();
    try {
      while (!opened.isEmpty()) {
        opened.remove().close();
      }
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }
}
