package dev.trimaran.server.memory.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimaran.chaos.process.resp.RespClient;
import dev.trimaran.events.client.shared.Empty;
import dev.trimaran.events.client.streams.AppendReq;
import dev.trimaran.events.client.streams.StreamsGrpc;
import dev.trimaran.server.dashboard.RouteTable;
import dev.trimaran.server.memory.model.Recipe;
import dev.trimaran.server.memory.model.RecipeBook;
import dev.trimaran.server.memory.model.Target;
import dev.trimaran.testsupport.Await;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The dashboard's routes, on the data of the other books and on data that is costly to display. */
public final class DashboardBook implements RecipeBook {

  /** Each line has a request for the shared data, and a part of its response. */
  private static final String READS =
      """
      /api/data/keys?prefix=fill/&contains=large 'size':500000
      /api/data/key?key=fill/large/0 'size':500000
      /api/data/entry?key=fill:hash 'hash'
      /api/data/entries?pattern=fill:* fill:
      /api/data/entry?key=fill:string 'truncated':true
      /api/data/entry?key=fill:zset 'score'
      /api/events?stream=large bytes)
      /api/data/events?stream=large&contains=absent 'items':[]
      /api/data/streams?contains=fill 'items'
      /api/data/stream?stream=large 'truncated':true
      /api/node figures
      """;

  private static final String MANUAL = "GET /manual/";
  private static final String FILES = "GET /page.js";
  private static final int MAX_VALUE_CHARS = 1_040_000;

  private final Target target;
  private final Http http;
  private final Http gateway;
  private long lastPosition;

  public DashboardBook(Target target) {
    this.target = target;
    http = new Http(target.dashboard());
    gateway = new Http(target.kv());
  }

  @Override
  public Set<String> operations() {
    return Stream.concat(RouteTable.all().stream(), Stream.of(MANUAL, FILES))
        .map("dashboard "::concat)
        .collect(Collectors.toSet());
  }

  @Override
  public Map<String, String> bounded() {
    String fault =
        "needs --chaos, stores one fault for each target, and parses its body as all routes do";
    return Map.of(
        "dashboard GET /api/members", "returns one item for each member",
        "dashboard GET /api/ring", "returns one item for each node and each of at most 256 shards",
        "dashboard POST /api/links", fault,
        "dashboard POST /api/disk", fault,
        "dashboard POST /api/fault", fault);
  }

  @Override
  public List<Recipe> recipes() {
    List<Recipe> recipes = new ArrayList<>();
    READS
        .lines()
        .map(line -> line.split(" "))
        .forEach(words ->
            recipes.add(
                recipe(
                    words[0],
                    client -> http.get(words[0]).expect(client, 200, words[1]),
                    "GET " + words[0].split("\\?")[0])));
    String[] posts =
        RouteTable.all().stream()
            .filter(
                route -> route.startsWith("POST ") && !bounded().containsKey("dashboard " + route))
            .toArray(String[]::new);
    recipes.addAll(
        List.of(
            recipe("largest trees", client -> largestTrees(posts), posts).withClients(8),
            recipe("largest key-value writes", this::writeKeys, "POST /api/data/key")
                .after(() -> GatewayBook.removeKeys(gateway)),
            recipe("largest cache writes", this::writeEntries, "POST /api/data/entry")
                .before(this::createSet)
                .after(this::removeEntries),
            recipe("largest event", this::writeEvent, "POST /api/events"),
            recipe(
                    "huge key as a cursor",
                    client -> http.get("/api/data/keys?prefix=web/").expect(1, 200, "items"),
                    "GET /api/data/keys")
                .before(this::putHugeKey)
                .after(() -> GatewayBook.removeKeys(gateway)),
            recipe("wide and binary collections", this::readCollections, "GET /api/data/entry")
                .before(this::createCollections)
                .after(this::removeEntries),
            recipe("causes with large metadata", this::readCauses, "GET /api/data/event")
                .before(this::appendCauses)
                .withClients(6),
            recipe("feeds", client -> http.stall(client, 12, "/api/feed", null), "GET /api/feed"),
            recipe(
                "trace downloads",
                client -> http.stall(client, 12, "/api/trace", null),
                "GET /api/trace"),
            recipe(
                    "manual",
                    client -> http.get("/manual/reference/cli.md").expect(client, 200, "</html>"),
                    MANUAL)
                .withClients(64),
            recipe("files", client -> http.get("/page.js").expect(client, 200, "function"), FILES)
                .withClients(64)));
    return recipes;
  }

  private static Recipe recipe(String name, Recipe.Request request, String... routes) {
    return Recipe.of(
        name, request, Stream.of(routes).map("dashboard "::concat).toArray(String[]::new));
  }

  private void largestTrees(String[] routes) throws IOException {
    String body = "{'x':[" + "{'':{}},".repeat(MAX_VALUE_CHARS / 8);
    for (String route : routes) {
      assertThat(http.post(route.split(" ")[1], body).status()).isIn(400, 429);
    }
  }

  private static String largeValue(String key) {
    return "{'key':'%s','type':'set','value':'%s'}".formatted(key, "v".repeat(MAX_VALUE_CHARS));
  }

  private void writeKeys(int client) throws IOException {
    http.post("/api/data/key", largeValue("web/" + client)).expect(client, 200, "revision");
  }

  private void createSet() throws IOException {
    try (RespClient redis = redis()) {
      redis.call("SADD", "web:set", "");
    }
  }

  private void writeEntries(int client) throws IOException {
    http.post("/api/data/entry", largeValue("web:set")).expect(client, 200, "Written");
  }

  private void writeEvent(int client) throws IOException {
    String data = "[" + "[{}],".repeat(MAX_VALUE_CHARS / 5) + "0]";
    http.post("/api/events", "{'stream':'web','type':'t','data':'" + data + "'}")
        .expect(client, 200, "revision");
  }

  /** The key follows a full page, and each of its bytes needs an escape sequence. */
  private void putHugeKey() throws IOException {
    for (int i = 0; i <= 50; i++) {
      String key = i < 50 ? "web/" + i : "web/z" + "\1".repeat(1_000_000);
      gateway.post("/v3/kv/put", GatewayBook.put(key, 1)).expect(200, "revision");
    }
  }

  private void createCollections() throws IOException {
    try (RespClient redis = redis()) {
      for (int i = 0; i < 50; i++) {
        redis.call("HSET", "web:hash", i + "\1".repeat(1_000), "\1".repeat(20_000));
        redis.call(("XADD web:stream *" + " f v".repeat(1_500)).split(" "));
      }
    }
  }

  private void readCollections(int client) throws IOException {
    http.get("/api/data/entry?key=web:hash").expect(client, 200, "'hash'");
    http.get("/api/data/entry?key=web:stream").expect(1, 200, "'stream'");
  }

  private void removeEntries() throws IOException {
    try (RespClient redis = redis()) {
      redis.call("DEL", "web:set", "web:hash", "web:stream");
    }
  }

  private RespClient redis() throws IOException {
    return new RespClient(new InetSocketAddress(Target.HOST, target.cache()));
  }

  /** Appends a chain of events in which each event names the previous event as its cause. */
  private void appendCauses() throws Exception {
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(Target.HOST, target.events()).usePlaintext().build();
    try {
      for (int i = 1; i <= 3; i++) {
        String metadata =
            "{\"x\":[%s0],\"$causationId\":\"%s\"}"
                .formatted("[{}],".repeat(600_000), i == 1 ? "" : new UUID(7, i - 1));
        var call = StreamsGrpc.newBlockingV2Stub(channel).withDeadlineAfter(Await.TIMEOUT).append();
        var request = AppendReq.newBuilder();
        request
            .getOptionsBuilder()
            .setAny(Empty.getDefaultInstance())
            .getStreamIdentifierBuilder()
            .setStreamName(ByteString.copyFromUtf8("web"));
        call.write(request.build());
        request
            .getProposedMessageBuilder()
            .putMetadata("type", "t")
            .putMetadata("content-type", "application/octet-stream")
            .setCustomMetadata(ByteString.copyFromUtf8(metadata))
            .getIdBuilder()
            .setString(new UUID(7, i).toString());
        call.write(request.build());
        call.halfClose();
        assertThat(call.read().hasSuccess()).isTrue();
      }
    } finally {
      channel.shutdownNow();
    }
    String newest = http.get("/api/data/events?stream=web").expect(200, "position").text();
    lastPosition = Long.parseLong(newest.replaceFirst(".*?'position':(\\d+).*", "$1"));
  }

  private void readCauses(int client) throws IOException {
    http.get("/api/data/event?position=" + lastPosition).expect(client, 200, "[{}]");
    http.get("/api/data/event?position=" + lastPosition)
        .expect(client, 200, "'id':'" + new UUID(7, 1));
  }

  /** Creates the stream while the event index has room. */
  @Override
  public void fill() throws IOException {
    Await.until("the dashboard has started", () -> http.get("/api/members").status() == 200);
    http.post("/api/events", "{'stream':'web','type':'t','data':'0'}").expect(200, "revision");
  }

  @Override
  public void checkSmallRequest() throws IOException {
    http.get("/api/members").expect(200, "n1");
  }
}
