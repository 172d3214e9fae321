package dev.trimaran.server.fault;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Bits are flipped in every kind of file of real servers that run all three systems. */
@Tag("long")
class HealingIT {

  /** Enough events to fill one index file and the first segment of the log. */
  private static final int BATCHES = 67;

  private static final int BATCH_EVENTS = 1000;
  private static final int KEYS = 30;

  @TempDir Path directory;

  @Test
  void oneDamagedNodeHealsItself() throws Exception {
    try (ThreeServers servers = new ThreeServers(directory)) {
      servers.start(1, 2, 3);
      servers.awaitReady(1, 2, 3);
      writeBulk(servers);
      write(servers);
      assertThat(files(servers, 1).stream().map(Path::toString))
          .anyMatch(name -> name.endsWith(".idx"))
          .anyMatch(name -> name.endsWith(".index"))
          .anyMatch(name -> name.endsWith(".snap"))
          .anyMatch(name -> name.endsWith(".snapshot"))
          .anyMatch(name -> name.endsWith("member/cluster"));

      // The scrub repairs a running node, which then restarts without discarding anything.
      int flipped = flip(servers, 1, HealingIT::isScrubbed);
      servers.await(
          "the scrub has repaired " + flipped + " files",
          () -> servers.count(1, "has been repaired or replaced") > 0 && isClean(servers, 1));
      verify(servers, 1);
      servers.stop(1);
      servers.start(1);
      awaitHealed(servers, 1);
      assertThat(servers.count(1, "repairs itself")).isZero();

      // Damage in derived files, and then in all files, is repaired at startup.
      restartDamaged(servers, 2, name -> !name.matches(".*\\.(wal|log)|.*/cluster.copy"));
      restartDamaged(servers, 3, _ -> true);
      assertThat(servers.count(3, "repairs itself")).isGreaterThanOrEqualTo(5);
    }
  }

  @Test
  void twoDamagedNodesGiveNoWrongAnswer() throws Exception {
    try (ThreeServers servers = new ThreeServers(directory)) {
      servers.start(1, 2, 3);
      servers.awaitReady(1, 2, 3);
      write(servers);
      damageTwo(servers);
    }
  }

  private static boolean isScrubbed(String name) {
    return name.matches(".*(\\.(wal|index|snap|idx)|/end|/known|/cluster)");
  }

  /** Returns whether two more passes of every group's scrub find nothing. */
  private static boolean isClean(ThreeServers servers, int node) throws Exception {
    double found = servers.sum(node, "trimaran_damage_found_total");
    double passes = servers.metric(node, "trimaran_scrub_passes_total").max().orElseThrow();
    servers.await(
        "two more passes",
        () -> servers.metric(node, "trimaran_scrub_passes_total").allMatch(n -> n > passes + 1));
    return servers.sum(node, "trimaran_damaged_files") == 0
        && servers.sum(node, "trimaran_damage_found_total") == found;
  }

  private void restartDamaged(ThreeServers servers, int node, Predicate<String> chosen)
      throws Exception {
    servers.stop(node);
    flip(servers, node, chosen);
    servers.start(node);
    awaitHealed(servers, node);
  }

  private void awaitHealed(ThreeServers servers, int node) throws Exception {
    servers.awaitReady(1, 2, 3);
    servers.await(
        "n" + node + " has healed",
        () ->
            !hasDiscardedFiles(servers, node) && servers.sum(node, "trimaran_damaged_files") == 0);
    servers.await("n" + node + " has all data", () -> succeeds(() -> verify(servers, node)));
  }

  private void damageTwo(ThreeServers servers) throws Exception {
    servers.stop(1, 2, 3);
    for (int node = 1; node <= 2; node++) {
      flip(servers, node, _ -> true);
    }
    servers.start(1, 2, 3);
    for (int node = 1; node <= 2; node++) {
      int damaged = node;
      servers.await("the quorum is lost", () -> servers.count(damaged, "will not be deleted") > 0);
      assertThat(servers.count(node, "trimaran server --recover")).isPositive();
    }
    for (int node = 1; node <= 3; node++) {
      int asked = node;
      assertThatThrownBy(() -> servers.get(asked, "key0")).isInstanceOf(IOException.class);
      // Each answer must be right or an error. An assertion that fails is not caught.
      succeeds(() -> verifyCache(servers, asked));
    }
    assertThat(hasDiscardedFiles(servers, 1) && hasDiscardedFiles(servers, 2)).isTrue();
    try (RemoteEventLog log = RemoteEventLog.connect(servers.address(1, Port.EVENTS))) {
      succeeds(() -> verifyStream(log, "people", KEYS));
    }
  }

  private static boolean succeeds(Callable<Boolean> reads) {
    try {
      return reads.call();
    } catch (Exception _) {
      return false;
    }
  }

  private static void writeBulk(ThreeServers servers) throws Exception {
    try (RemoteEventLog log = RemoteEventLog.connect(servers.address(1, Port.EVENTS))) {
      for (int batch = 0; batch < BATCHES; batch++) {
        List<ProposedEvent> events =
            IntStream.range(0, BATCH_EVENTS).mapToObj(number -> event(number, "{}")).toList();
        log.append(Append.to("bulk-" + batch, ExpectedRevision.ANY, events));
      }
    }
    servers.await("the index is sealed", () -> files(servers, 1).toString().contains(".idx"));
  }

  private static void write(ThreeServers servers) throws Exception {
    try (RemoteEventLog log = RemoteEventLog.connect(servers.address(1, Port.EVENTS))) {
      for (int key = 0; key < KEYS; key++) {
        var personal = event(key, "{\"$subject\":\"person-" + key + "\"}");
        log.append(Append.to("people", ExpectedRevision.ANY, List.of(personal)));
      }
    }
    for (int key = 0; key < KEYS; key++) {
      servers.put(1, "key" + key, "value" + key);
      try (Jedis cache = servers.cache(1)) {
        cache.set("key" + key, "value" + key);
      }
      for (int node = 1; node <= 3 && key == KEYS / 2; node++) {
        try (Jedis cache = servers.cache(node)) {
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

  private static boolean verify(ThreeServers servers, int node) throws Exception {
    for (int key = 0; key < KEYS; key++) {
      assertThat(servers.get(node, "key" + key)).isEqualTo("value" + key);
    }
    return verifyCache(servers, node) && verifyEvents(servers, node);
  }

  private static boolean verifyCache(ThreeServers servers, int node) {
    try (Jedis cache = servers.cache(node)) {
      for (int key = 0; key < KEYS; key++) {
        assertThat(cache.get("key" + key)).isEqualTo("value" + key);
      }
    }
    return true;
  }

  private static boolean verifyEvents(ThreeServers servers, int node) {
    try (RemoteEventLog log = RemoteEventLog.connect(servers.address(node, Port.EVENTS))) {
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

  private static List<Path> files(ThreeServers servers, int node) throws IOException {
    try (Stream<Path> all = Files.walk(servers.dataDirectory(node))) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private static boolean hasDiscardedFiles(ThreeServers servers, int node) throws IOException {
    List<Path> places = new ArrayList<>(List.of(servers.dataDirectory(node)));
    try (Stream<Path> children = Files.list(servers.dataDirectory(node))) {
      places.addAll(children.toList());
    }
    return places.stream().anyMatch(place -> Files.exists(place.resolve("damaged")));
  }

  /** Flips a bit in the middle of the content of each chosen file. Returns the number of files. */
  private static int flip(ThreeServers servers, int node, Predicate<String> chosen)
      throws IOException {
    int flipped = 0;
    for (Path path : files(servers, node)) {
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
    return flipped;
  }
}
