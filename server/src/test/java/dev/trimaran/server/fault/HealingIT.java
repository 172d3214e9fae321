package dev.trimaran.server.fault;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.server.cluster.Concurrently;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Bits are flipped in every kind of file of real servers that run all three systems. */
@Tag("slow")
class HealingIT {

  /** Enough events to fill one index file and the first segment of the log. */
  private static final int BATCHES = 67;

  private static final int BATCH_EVENTS = 1000;
  private static final int KEYS = 30;

  private static final Pattern VALUE = Pattern.compile("\"value\":\"([^\"]*)\"");

  private static final Program SERVER =
      TestProgram.withMasterKey(TestProgram.server("512m"))
          .with("--snapshot-count=20", "--scrub-interval=1s", "--scrub-rate=1gb")
          .with("--cache-shards=256", "--cache-append-only=true", "--cache-failure-timeout=2s");

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private ClusterUnderTest cluster;

  /** After a failure, the directory keeps the nodes' logs and data. */
  @BeforeEach
  void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    var spec = new ClusterSpec(SERVER, Set.of(Role.values()), 3, 256, false, Await.TIMEOUT);
    cluster = ClusterUnderTest.prepare(spec, directory);
    cluster.launch(SERVER, 1, 2, 3);
    awaitReady();
  }

  @AfterEach
  void stop() {
    cluster.close();
    http.close();
  }

  private void awaitReady() throws InterruptedException {
    cluster.awaitProbe(Port.CLIENT, "/readyz");
    cluster.awaitProbe(Port.EVENTS, "/readyz");
  }

  @Test
  void aSingleCorruptedNodeIsRepairedAutomatically() throws Exception {
    writeBulk();
    write();
    assertThat(files(1).stream().map(Path::toString))
        .anyMatch(name -> name.endsWith(".idx"))
        .anyMatch(name -> name.endsWith(".index"))
        .anyMatch(name -> name.endsWith(".snap"))
        .anyMatch(name -> name.endsWith(".snapshot"))
        .anyMatch(name -> name.endsWith("member/cluster"));

    // The scrub repairs a running node, which then restarts without discarding anything.
    int flipped = flip(1, HealingIT::isScrubbed);
    cluster.await(
        "the scrub has repaired " + flipped + " files",
        () -> count(1, "has been repaired or replaced") > 0 && isClean(1));
    verify(1);
    cluster.shutDown(1);
    cluster.launch(SERVER, 1);
    awaitHealed(1);
    assertThat(count(1, "repairs itself")).isZero();

    // Damage in derived files, and then in all files, is repaired at startup.
    restartDamaged(2, name -> !name.matches(".*\\.(wal|log)|.*/cluster.copy"));
    restartDamaged(3, _ -> true);
    assertThat(count(3, "repairs itself")).isGreaterThanOrEqualTo(5);
  }

  @Test
  void aClusterWithTwoCorruptedNodesReturnsNoWrongData() throws Exception {
    write();
    cluster.shutDown(1, 2, 3);
    for (int node = 1; node <= 2; node++) {
      flip(node, _ -> true);
    }
    cluster.launch(SERVER, 1, 2, 3);
    for (int node = 1; node <= 2; node++) {
      int damaged = node;
      cluster.await("the quorum is lost", () -> count(damaged, "will not be deleted") > 0);
      assertThat(count(node, "trimaran server --recover")).isPositive();
    }
    // Each read must return correct data or an error. Assertion failures are not caught.
    List<Runnable> reads = new ArrayList<>();
    for (int node : cluster.layout().founders()) {
      reads.add(() -> assertThatThrownBy(() -> get(node, "key0")).isInstanceOf(IOException.class));
      reads.add(() -> succeeds(() -> verifyCache(node)));
    }
    try (RemoteEventLog log = RemoteEventLog.connect(cluster.layout().address(1, Port.EVENTS))) {
      reads.add(() -> succeeds(() -> verifyStream(log, "people", KEYS)));
      Concurrently.forEach(reads, Runnable::run);
    }
    assertThat(hasDiscardedFiles(1) && hasDiscardedFiles(2)).isTrue();
    assertThat(cluster.crashReport()).isEmpty();
  }

  private static boolean isScrubbed(String name) {
    return name.matches(".*(\\.(wal|index|snap|idx)|/end|/known|/cluster)");
  }

  /** Returns whether two more passes of every group's scrub find nothing. */
  private boolean isClean(int node) throws Exception {
    double found = sum(node, "trimaran_damage_found_total");
    double passes = metric(node, "trimaran_scrub_passes_total").max().orElseThrow();
    cluster.await(
        "two more passes",
        () -> metric(node, "trimaran_scrub_passes_total").allMatch(n -> n > passes + 1));
    return sum(node, "trimaran_damaged_files") == 0
        && sum(node, "trimaran_damage_found_total") == found;
  }

  private void restartDamaged(int node, Predicate<String> chosen) throws Exception {
    cluster.shutDown(node);
    flip(node, chosen);
    cluster.launch(SERVER, node);
    awaitHealed(node);
  }

  private void awaitHealed(int node) throws Exception {
    awaitReady();
    cluster.await(
        "n" + node + " has healed",
        () -> !hasDiscardedFiles(node) && sum(node, "trimaran_damaged_files") == 0);
    cluster.await("n" + node + " has all data", () -> succeeds(() -> verify(node)));
  }

  private static boolean succeeds(Callable<Boolean> reads) {
    try {
      return reads.call();
    } catch (Exception e) {
      return false;
    }
  }

  private void writeBulk() throws Exception {
    try (RemoteEventLog log = RemoteEventLog.connect(cluster.layout().address(1, Port.EVENTS))) {
      for (int batch = 0; batch < BATCHES; batch++) {
        List<ProposedEvent> events =
            IntStream.range(0, BATCH_EVENTS).mapToObj(number -> event(number, "{}")).toList();
        log.append(Append.to("bulk-" + batch, ExpectedRevision.ANY, events));
      }
    }
    cluster.await("the index is sealed", () -> files(1).toString().contains(".idx"));
  }

  private void write() throws Exception {
    try (RemoteEventLog log = RemoteEventLog.connect(cluster.layout().address(1, Port.EVENTS))) {
      for (int key = 0; key < KEYS; key++) {
        var personal = event(key, "{\"$subject\":\"person-" + key + "\"}");
        log.append(Append.to("people", ExpectedRevision.ANY, List.of(personal)));
      }
    }
    for (int key = 0; key < KEYS; key++) {
      put(1, "key" + key, "value" + key);
      try (Jedis cache = cache(1)) {
        cache.set("key" + key, "value" + key);
      }
      for (int node = 1; node <= 3 && key == KEYS / 2; node++) {
        try (Jedis cache = cache(node)) {
          cache.save();
        }
      }
    }
  }

  private static ProposedEvent event(int number, String metadata) {
    return new ProposedEvent(
        UUID.randomUUID(),
        "Happened",
        ContentType.JSON,
        data(number),
        metadata.getBytes(UTF_8),
        List.of());
  }

  private static byte[] data(int number) {
    return String.format(Locale.ROOT, "\"%060d\"", number).getBytes(UTF_8);
  }

  private boolean verify(int node) throws Exception {
    for (int key = 0; key < KEYS; key++) {
      assertThat(get(node, "key" + key)).isEqualTo("value" + key);
    }
    return verifyCache(node) && verifyEvents(node);
  }

  private boolean verifyCache(int node) {
    try (Jedis cache = cache(node)) {
      for (int key = 0; key < KEYS; key++) {
        assertThat(cache.get("key" + key)).isEqualTo("value" + key);
      }
    }
    return true;
  }

  private boolean verifyEvents(int node) {
    try (RemoteEventLog log = RemoteEventLog.connect(cluster.layout().address(node, Port.EVENTS))) {
      for (int batch = 0; batch < BATCHES; batch++) {
        verifyStream(log, "bulk-" + batch, BATCH_EVENTS);
      }
      verifyStream(log, "people", KEYS);
    }
    return true;
  }

  private static boolean verifyStream(RemoteEventLog log, String stream, int size) {
    var events = log.read(Read.stream(stream).atMost(Read.MAX_EVENTS).upToDate()).events();
    assertThat(events).as(stream).hasSize(size);
    for (int number = 0; number < size; number++) {
      assertThat(events.get(number).event().data()).isEqualTo(data(number));
    }
    return true;
  }

  private List<Path> files(int node) throws IOException {
    try (Stream<Path> all = Files.walk(cluster.layout().dataDirectory(node))) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private boolean hasDiscardedFiles(int node) throws IOException {
    List<Path> places = new ArrayList<>(List.of(cluster.layout().dataDirectory(node)));
    try (Stream<Path> children = Files.list(cluster.layout().dataDirectory(node))) {
      places.addAll(children.toList());
    }
    return places.stream().anyMatch(place -> Files.exists(place.resolve("damaged")));
  }

  /** Flips a bit in the middle of the content of each chosen file. Returns the number of files. */
  private int flip(int node, Predicate<String> chosen) throws IOException {
    int flipped = 0;
    for (Path path : files(node)) {
      if (!chosen.test(path.toString())) {
        continue;
      }
      byte[] bytes = Files.readAllBytes(path);
      int used = bytes.length;
      while (used > 0 && bytes[used - 1] == 0) {
        used--;
      }
      if (used > 0) {
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
          file.seek(used / 2);
          file.write(bytes[used / 2] ^ 1);
        }
        flipped++;
      }
    }
    assertThat(flipped).as("damaged files").isPositive();
    return flipped;
  }

  /** Returns the number of lines with a text that a node has logged since its last start. */
  private long count(int node, String text) throws IOException {
    return cluster.layout().server(node).logSinceStart().stream()
        .filter(line -> line.contains(text))
        .count();
  }

  /** Returns the values of a metric, one for each group. */
  private DoubleStream metric(int node, String name) throws IOException, InterruptedException {
    List<String> lines =
        send(request(node, Port.CLIENT, "/metrics"))
            .lines()
            .filter(l -> l.startsWith(name + "{"))
            .toList();
    assertThat(lines).as(name).isNotEmpty();
    return lines.stream().mapToDouble(l -> Double.parseDouble(l.substring(l.lastIndexOf(' '))));
  }

  private double sum(int node, String name) throws IOException, InterruptedException {
    return metric(node, name).sum();
  }

  private Jedis cache(int node) {
    return new Jedis("127.0.0.1", cluster.layout().port(node, Port.CACHE), 20_000);
  }

  private void put(int node, String key, String value) throws IOException, InterruptedException {
    post(node, "put", "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(encode(key), encode(value)));
  }

  /** Reads a key linearizably. Returns the empty string if the key does not exist. */
  private String get(int node, String key) throws IOException, InterruptedException {
    Matcher value = VALUE.matcher(post(node, "range", "{\"key\":\"%s\"}".formatted(encode(key))));
    return value.find() ? new String(Base64.getDecoder().decode(value.group(1)), UTF_8) : "";
  }

  private static String encode(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  private String post(int node, String call, String body) throws IOException, InterruptedException {
    return send(
        request(node, Port.CLIENT, "/v3/kv/" + call)
            .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  private HttpRequest.Builder request(int node, Port port, String path) {
    return HttpRequest.newBuilder(
            URI.create("http://" + cluster.layout().address(node, port) + path))
        .timeout(Await.TIMEOUT);
  }

  private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
    HttpResponse<String> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() >= 300) {
      throw new IOException(response.statusCode() + " " + response.body());
    }
    return response.body();
  }
}
